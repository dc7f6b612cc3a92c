// Ed25519 (RFC 8032) using BigInt, for browsers without Web Crypto support for it and for signatures that Web Crypto
// rejects. Verification follows the ledger's rule in docs/reference/formats.md. Signing performs the same steps for
// every secret, but BigInt is not constant-time, so keys.js uses it only as a last resort. The curve arithmetic is
// exported for the secret ballot group.
import { digest, fromHex, join, toHex } from './bytes.js';

/** @import { ByteParts } from './bytes.js' */

/** @typedef {{x: bigint, y: bigint, z: bigint, t: bigint}} Point in extended coordinates (RFC 8032, 5.1.4) */

const SIZE = 32;
export const SIGN_BIT = 255n;
export const FIELD = (1n << 255n) - 19n;
export const GROUP_ORDER = (1n << 252n) + 27742317777372353535851937790883648493n;
const COFACTOR_DOUBLINGS = 3;
export const CURVE_D = 37095705934669439343138083508754565189542113879843219016388785533085940283555n;
const ROOT_OF_MINUS_ONE = 19681161376707505956807079304988542015446066515923890162744021073123829784752n;

export const IDENTITY = affine(0n, 1n);
export const BASE = affine(
  15112221349535400772501151409588531511454012693041857206046113283949847762202n,
  46316835694926478169428394003475163141307993866256225615783033603165251855960n,
);

/** @param {bigint} value */
export function reduce(value) {
  const rest = value % FIELD;
  return rest < 0n ? rest + FIELD : rest;
}

/**
 * @param {bigint} base
 * @param {bigint} exponent
 */
export function power(base, exponent) {
  let result = 1n;
  for (const bit of exponent.toString(2)) {
    result = reduce(result * result * (bit === '1' ? base : 1n));
  }
  return result;
}

/**
 * @param {bigint} x
 * @param {bigint} y
 * @returns {Point}
 */
function affine(x, y) {
  return { x, y, z: 1n, t: reduce(x * y) };
}

/**
 * The addition formula is complete, so it also handles doubling. Variable names follow RFC 8032, 5.1.4.
 * @param {Point} first
 * @param {Point} second
 * @returns {Point}
 */
export function add(first, second) {
  const a = reduce((first.y - first.x) * (second.y - second.x));
  const b = reduce((first.y + first.x) * (second.y + second.x));
  const c = reduce(2n * CURVE_D * first.t * second.t);
  const d = reduce(2n * first.z * second.z);
  const [e, f, g, h] = [b - a, d - c, d + c, b + a];
  return { x: reduce(e * f), y: reduce(g * h), z: reduce(f * g), t: reduce(e * h) };
}

/**
 * A Montgomery ladder: one addition and one doubling for each of 255 bits, whatever their values.
 * @param {bigint} scalar below 2^255
 * @param {Point} point
 */
function multiply(scalar, point) {
  const rungs = [IDENTITY, point];
  for (let place = SIGN_BIT - 1n; place >= 0n; place--) {
    const bit = Number((scalar >> place) & 1n);
    rungs[1 - bit] = add(rungs[0], rungs[1]);
    rungs[bit] = add(rungs[bit], rungs[bit]);
  }
  return rungs[0];
}

/** @param {Point} point */
function hasSmallOrder(point) {
  let multiple = point;
  for (let doublings = 0; doublings < COFACTOR_DOUBLINGS; doublings++) {
    multiple = add(multiple, multiple);
  }
  return multiple.x === 0n && multiple.y === multiple.z;
}

/**
 * @param {Uint8Array} publicKey
 * @returns {Point | undefined} undefined for a key under which the ledger accepts no signature
 */
export function decodeSigner(publicKey) {
  const point = publicKey.length === SIZE ? decodePoint(publicKey) : undefined;
  return point && !hasSmallOrder(point) ? point : undefined;
}

/** @param {Uint8Array} littleEndian */
function toNumber(littleEndian) {
  return BigInt(`0x${toHex(Uint8Array.from(littleEndian).reverse())}`);
}

/** @param {bigint} number */
function toBytes(number) {
  return fromHex(number.toString(16).padStart(2 * SIZE, '0')).reverse();
}

/** @param {Point} point */
function encodePoint({ x, y, z }) {
  const inverse = power(z, FIELD - 2n);
  return toBytes(reduce(y * inverse) | ((reduce(x * inverse) & 1n) << SIGN_BIT));
}

/**
 * RFC 8032, 5.1.3.
 * @param {Uint8Array} bytes
 * @returns {Point | undefined} undefined unless the bytes are the canonical encoding of a point
 */
export function decodePoint(bytes) {
  const number = toNumber(bytes);
  const sign = number >> SIGN_BIT;
  const y = number - (sign << SIGN_BIT);
  const numerator = reduce(y * y - 1n);
  const denominator = reduce(CURVE_D * y * y + 1n);
  const root = power(reduce(numerator * power(denominator, 7n)), (FIELD - 5n) / 8n);
  const candidate = reduce(numerator * power(denominator, 3n) * root);
  const x = [candidate, reduce(candidate * ROOT_OF_MINUS_ONE)].find(
    (value) => reduce(denominator * value * value) === numerator,
  );
  if (y >= FIELD || x === undefined || (x === 0n && sign === 1n)) {
    return undefined;
  }
  return affine((x & 1n) === sign ? x : FIELD - x, y);
}

/** @param {ByteParts} parts */
async function hashToScalar(...parts) {
  return toNumber(await digest('SHA-512', parts)) % GROUP_ORDER;
}

/**
 * RFC 8032, 5.1.5.
 * @param {Uint8Array} seed
 */
async function expand(seed) {
  const hash = await digest('SHA-512', seed);
  const scalar = (toNumber(hash.subarray(0, SIZE)) & ((1n << 254n) - 8n)) | (1n << 254n);
  return { scalar, prefix: hash.subarray(SIZE), publicKey: encodePoint(multiply(scalar, BASE)) };
}

/**
 * @param {Uint8Array} seed 32 secret bytes
 * @returns {Promise<Uint8Array>}
 */
export async function publicKeyOfSeed(seed) {
  return (await expand(seed)).publicKey;
}

/**
 * Derives the public key from the seed, since signing with two different claimed public keys would leak the secret.
 * @param {Uint8Array} seed
 * @param {Uint8Array} message
 * @returns {Promise<Uint8Array>}
 */
export async function signWithSeed(seed, message) {
  const { scalar, prefix, publicKey } = await expand(seed);
  const nonce = await hashToScalar(prefix, message);
  const commitment = encodePoint(multiply(nonce, BASE));
  const challenge = await hashToScalar(commitment, publicKey, message);
  return join(commitment, toBytes((nonce + challenge * scalar) % GROUP_ORDER));
}

/**
 * @param {Uint8Array} publicKey
 * @param {Uint8Array} signature
 * @param {Uint8Array} message
 * @returns {Promise<boolean>}
 */
export async function verifySignature(publicKey, signature, message) {
  if (signature.length !== 2 * SIZE) {
    return false;
  }
  const encodedCommitment = signature.subarray(0, SIZE);
  const [signer, commitment] = [decodeSigner(publicKey), decodePoint(encodedCommitment)];
  const response = toNumber(signature.subarray(SIZE));
  if (!signer || !commitment || response >= GROUP_ORDER) {
    return false;
  }
  const challenge = await hashToScalar(encodedCommitment, publicKey, message);
  const { x, y, z, t } = multiply(response, BASE);
  const negated = { x: reduce(-x), y, z, t: reduce(-t) };
  return hasSmallOrder(add(negated, add(commitment, multiply(challenge, signer))));
}
