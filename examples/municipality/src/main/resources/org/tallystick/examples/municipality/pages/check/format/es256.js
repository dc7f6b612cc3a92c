// ES256 using Web Crypto: ECDSA on P-256 with SHA-256. A public key is a hex-encoded compressed point (SEC 1).
import { SIGNATURE_SIZE, join, toHex, uint } from '../../../js/client/bytes.js';

/** @import { BytePart } from '../../../js/client/bytes.js' */

/** @typedef {{privateKey: CryptoKey, point: string}} HolderKey IndexedDB can store it; no script can read its secret */

export const POINT_SIZE = 33;
export const COORDINATE_SIZE = 32;

const CURVE = { name: 'ECDSA', namedCurve: 'P-256' };
const ALGORITHM = { name: 'ECDSA', hash: 'SHA-256' };
const EVEN_Y = 2;
const UNCOMPRESSED = 4;

/** The curve is y² = x³ − 3x + B modulo P. */
const P = 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n;
const B = 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn;

/**
 * @param {bigint} base
 * @param {bigint} exponent
 */
function power(base, exponent) {
  return [...exponent.toString(2)].reduce((result, bit) => (result * result * (bit === '1' ? base : 1n)) % P, 1n);
}

/**
 * Decompresses a point, because not every browser can import the compressed form.
 * @param {string} point
 * @returns {string | undefined} x ‖ y; undefined if the curve has no such point
 */
export function coordinatesOf(point) {
  const [, prefix, digits] = /^0([23])([0-9a-f]{64})$/.exec(point) ?? [];
  if (!digits) {
    return undefined;
  }
  const x = BigInt(`0x${digits}`);
  const square = (x ** 3n - 3n * x + B) % P;
  const root = power(square, (P + 1n) / 4n); // a square root if there is one, since P is 3 modulo 4
  const y = root % 2n === BigInt(prefix) % 2n ? root : P - root;
  return x < P && (y * y) % P === square ? digits + uint(COORDINATE_SIZE, y) : undefined;
}

/**
 * @param {Uint8Array} coordinates x ‖ y
 * @returns {string | undefined} the compressed point; undefined if it is not on the curve
 */
export function pointOf(coordinates) {
  const isOdd = coordinates[2 * COORDINATE_SIZE - 1] & 1;
  const point = toHex(join(EVEN_Y + isOdd, coordinates.subarray(0, COORDINATE_SIZE)));
  return coordinatesOf(point) === toHex(coordinates) ? point : undefined;
}

/**
 * @param {string} point
 * @param {Uint8Array} signature r ‖ s
 * @param {BytePart} message
 * @returns {Promise<boolean>}
 */
export async function isSignedWith(point, signature, message) {
  const coordinates = coordinatesOf(point);
  if (!coordinates || signature.length !== SIGNATURE_SIZE) {
    return false;
  }
  const key = await crypto.subtle.importKey('raw', join(UNCOMPRESSED, coordinates), CURVE, false, ['verify']);
  return crypto.subtle.verify(ALGORITHM, key, join(signature), join(message));
}

/**
 * @param {CryptoKey} privateKey
 * @param {BytePart} message
 * @returns {Promise<Uint8Array>} r ‖ s
 */
export async function signWith(privateKey, message) {
  return new Uint8Array(await crypto.subtle.sign(ALGORITHM, privateKey, join(message)));
}

/**
 * Generates a certificate holder's key. Verifiers see the public key, so use a new one for each certificate.
 * @returns {Promise<HolderKey>}
 */
export async function newHolderKey() {
  const { privateKey, publicKey } = await crypto.subtle.generateKey(CURVE, false, ['sign']);
  const uncompressed = new Uint8Array(await crypto.subtle.exportKey('raw', publicKey));
  return { privateKey, point: /** @type {string} */ (pointOf(uncompressed.subarray(1))) };
}
