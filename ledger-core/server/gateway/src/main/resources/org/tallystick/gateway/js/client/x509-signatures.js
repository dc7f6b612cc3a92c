// Verifies signatures that use X.509 algorithm and key identifiers: ECDSA and RSA, with SHA-2.
import { join, toHex } from './bytes.js';
import { Tag, contentOf, numberOf, objectIdOf, partsOf, partsOfField, readDer } from './der.js';
import { check } from './errors.js';

/** @import { DerValue } from './der.js' */

/** @type {Record<string, string>} */
const HASHES = {
  '2.16.840.1.101.3.4.2.1': 'SHA-256',
  '2.16.840.1.101.3.4.2.2': 'SHA-384',
  '2.16.840.1.101.3.4.2.3': 'SHA-512',
};

/** @type {Record<string, {namedCurve: string, size: number}>} with the bytes of a coordinate */
const CURVES = {
  '1.2.840.10045.3.1.7': { namedCurve: 'P-256', size: 32 },
  '1.3.132.0.34': { namedCurve: 'P-384', size: 48 },
  '1.3.132.0.35': { namedCurve: 'P-521', size: 66 },
};

const SHA_1 = '1.3.14.3.2.26';
const RSA = 'RSASSA-PKCS1-v1_5';
const MIN_RSA_BITS = 2_048;

/** @type {Record<string, {name: string, hash?: string}>} */
const ALGORITHMS = {
  '1.2.840.10045.4.3.2': { name: 'ECDSA', hash: 'SHA-256' },
  '1.2.840.10045.4.3.3': { name: 'ECDSA', hash: 'SHA-384' },
  '1.2.840.10045.4.3.4': { name: 'ECDSA', hash: 'SHA-512' },
  '1.2.840.113549.1.1.1': { name: RSA },
  '1.2.840.113549.1.1.10': { name: 'RSA-PSS' },
  '1.2.840.113549.1.1.11': { name: RSA, hash: 'SHA-256' },
  '1.2.840.113549.1.1.12': { name: RSA, hash: 'SHA-384' },
  '1.2.840.113549.1.1.13': { name: RSA, hash: 'SHA-512' },
};

/**
 * @template T
 * @param {Record<string, T>} known
 * @param {DerValue} objectId
 */
function lookUp(known, objectId) {
  const id = objectIdOf(objectId);
  check(id in known, `this client does not know the algorithm ${id}`, 'UNSUPPORTED');
  return known[id];
}

/**
 * @param {DerValue} algorithm an AlgorithmIdentifier
 * @returns {string} the name that Web Crypto has for it
 * @throws {LedgerError} UNSUPPORTED; MALFORMED for SHA-1
 */
export function hashNameOf(algorithm) {
  const [id] = partsOf(algorithm);
  check(objectIdOf(id) !== SHA_1, 'SHA-1 is broken');
  return lookUp(HASHES, id);
}

/**
 * Web Crypto expects r and s concatenated, each padded to the coordinate size.
 * @param {Uint8Array} signature in DER
 * @param {number} size
 */
function sideBySide(signature, size) {
  const numbers = partsOf(readDer(signature)).map((part) => BigInt(`0x0${toHex(contentOf(part, Tag.INTEGER))}`));
  check(numbers.length === 2 && numbers.every((number) => number < 1n << BigInt(8 * size)), 'not an ECDSA signature');
  return join(numbers.map((number) => number.toString(16).padStart(2 * size, '0')));
}

/** @param {DerValue} parameters of RFC 4055, section 3.1 */
function pssParameters(parameters) {
  const fields = partsOf(parameters);
  const [hash] = partsOfField(fields, 0);
  const [saltLength] = partsOfField(fields, 2);
  check(hash && saltLength, 'this client does not know RSA-PSS with SHA-1 or its length of salt', 'UNSUPPORTED');
  return { hash: hashNameOf(hash), saltLength: numberOf(saltLength) };
}

/**
 * @typedef {object} Signed
 * @property {Uint8Array} message
 * @property {DerValue} algorithm an AlgorithmIdentifier
 * @property {Uint8Array} signature
 * @property {string} [hash] the hash function, for an algorithm that names none
 */

/**
 * @param {Signed} signed
 * @param {DerValue} publicKey a SubjectPublicKeyInfo
 * @returns {Promise<boolean>} false also for a key of another algorithm, and for a short RSA key
 * @throws {LedgerError} UNSUPPORTED, or MALFORMED
 */
export async function isSignedBy({ message, algorithm, signature, hash }, publicKey) {
  const [id, parameters] = partsOf(algorithm);
  const named = lookUp(ALGORITHMS, id);
  const [, curveId] = partsOf(partsOf(publicKey)[0]);
  const curve = named.name === 'ECDSA' && curveId?.tag === Tag.OBJECT_ID ? lookUp(CURVES, curveId) : undefined;
  const options = { hash, ...named, ...curve, ...(named.name === 'RSA-PSS' && pssParameters(parameters)) };

  const key = await crypto.subtle
    .importKey('spki', join(publicKey.encoded), options, false, ['verify'])
    .catch((cause) => {
      check(cause.name !== 'NotSupportedError', `this browser does not know ${named.name}`, 'UNSUPPORTED');
      return null;
    });
  if (key === null || Reflect.get(key.algorithm, 'modulusLength') < MIN_RSA_BITS) {
    return false;
  }
  return crypto.subtle.verify(options, key, curve ? sideBySide(signature, curve.size) : join(signature), join(message));
}
