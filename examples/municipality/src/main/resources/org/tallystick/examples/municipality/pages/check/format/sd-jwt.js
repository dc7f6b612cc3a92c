// Selective disclosure for JWTs (RFC 9901), independent of any specific claims.
import { fromHex, sha256, utf8 } from '../../../js/client/bytes.js';
import { check } from '../../../js/client/errors.js';
import { decodeJson, isJwtSignedWith, isObject, readJwt, toBase64Url } from './jwt.js';

/** @import { JsonObject, Jwt } from './jwt.js' */

/**
 * @typedef {object} SdJwt
 * @property {string} issued the text of the issuer's JWT
 * @property {Jwt} jwt
 * @property {string[]} disclosures as they were received
 * @property {Jwt} [keyBinding]
 */

/** @typedef {{audience: string, nonce: string}} Challenge */

/** @typedef {{disclosures: Map<string, unknown>, seen: Set<string>, depth: number}} Unfolding by digest */

const SEPARATOR = '~';
const DIGESTS = '_sd';
const ELEMENT_DIGEST = '...';
export const KEY_BINDING = 'kb+jwt';

/** Disclosures can nest, so limiting the depth of each JSON text is not enough. */
const MAX_DEPTH = 32;

/** The allowed clock skew for a key binding, in seconds. */
const KEY_BINDING_TOLERANCE = 900;

/**
 * @param {string} text
 * @returns {SdJwt}
 * @throws if it is none
 */
export function readSdJwt(text) {
  const [issued, ...disclosures] = text.split(SEPARATOR);
  const last = disclosures.pop(); // without a trailing ~, this is a disclosure and fails to parse as a JWT
  check(last !== undefined, 'an SD-JWT has a ~');
  return { issued, jwt: readJwt(issued), disclosures, keyBinding: last === '' ? undefined : readJwt(last) };
}

/**
 * @param {Pick<SdJwt, 'issued' | 'disclosures'>} sdJwt
 * @returns {string} without key binding
 */
export function writeSdJwt({ issued, disclosures }) {
  return [issued, ...disclosures, ''].join(SEPARATOR);
}

/**
 * The digest of a disclosure or presentation, computed over the encoded text rather than the decoded value.
 * @param {string} text
 * @returns {Promise<string>}
 */
export async function digestOf(text) {
  return toBase64Url(fromHex(await sha256(utf8(text))));
}

/**
 * @param {unknown} digest
 * @param {number} length of its disclosure: 3 for a member of an object, 2 for an element of an array
 * @param {Unfolding} unfolding
 * @returns {unknown[] | undefined} undefined if it is not disclosed
 */
function disclosureOf(digest, length, { disclosures, seen }) {
  check(typeof digest === 'string' && !seen.has(digest), 'a digest appears twice, or is not a string');
  seen.add(digest);
  if (!disclosures.has(digest)) {
    return undefined;
  }
  const disclosure = disclosures.get(digest);
  const isWellFormed = Array.isArray(disclosure) && disclosure.length === length && typeof disclosure[0] === 'string';
  check(isWellFormed, 'a disclosure has the wrong form');
  return disclosure;
}

/**
 * @param {JsonObject} object
 * @param {Unfolding} unfolding
 * @returns {JsonObject}
 */
function unfoldObject({ [DIGESTS]: digests = [], ...plain }, unfolding) {
  check(Array.isArray(digests), '_sd is no array');
  const members = new Map(Object.entries(plain));
  for (const disclosure of digests.map((digest) => disclosureOf(digest, 3, unfolding))) {
    if (disclosure) {
      const [, name, value] = disclosure;
      check(typeof name === 'string' && name !== DIGESTS && name !== ELEMENT_DIGEST, 'a disclosure has a wrong name');
      check(!members.has(name), 'a disclosure replaces a claim');
      members.set(name, value);
    }
  }
  return Object.fromEntries(Array.from(members, ([name, value]) => [name, unfold(value, unfolding)]));
}

/**
 * @param {unknown[]} array
 * @param {Unfolding} unfolding
 * @returns {unknown[]}
 */
function unfoldArray(array, unfolding) {
  return array.flatMap((element) => {
    const isDigest = isObject(element) && Object.keys(element).length === 1 && Object.hasOwn(element, ELEMENT_DIGEST);
    const present = isDigest ? (disclosureOf(element[ELEMENT_DIGEST], 2, unfolding)?.slice(1) ?? []) : [element];
    return present.map((value) => unfold(value, unfolding));
  });
}

/**
 * @param {unknown} value
 * @param {Unfolding} unfolding
 */
function unfold(value, unfolding) {
  const deeper = { ...unfolding, depth: unfolding.depth + 1 };
  check(deeper.depth <= MAX_DEPTH, 'the claims are nested too deeply');
  if (Array.isArray(value)) {
    return unfoldArray(value, deeper);
  }
  return isObject(value) ? unfoldObject(value, deeper) : value;
}

/**
 * Returns the payload with digests replaced by their disclosures (section 7.1, steps 3 to 5).
 * @param {SdJwt} sdJwt
 * @returns {Promise<JsonObject>}
 * @throws if the disclosures break a rule
 */
export async function disclosedClaims({ jwt, disclosures }) {
  const { _sd_alg: algorithm = 'sha-256' } = jwt.payload;
  check(algorithm === 'sha-256', 'the digests are not SHA-256');
  const digests = await Promise.all(disclosures.map(digestOf));
  const byDigest = new Map(digests.map((digest, index) => [digest, decodeJson(disclosures[index])]));
  check(byDigest.size === disclosures.length, 'a disclosure appears twice');
  const seen = new Set();
  const { _sd_alg, ...claims } = unfoldObject(jwt.payload, { disclosures: byDigest, seen, depth: 0 });
  const areAllSigned = digests.every((digest) => seen.has(digest));
  check(areAllSigned, 'the issuer has not signed a disclosure');
  return claims;
}

/**
 * Whether the certificate holder signed the challenge with exactly these disclosures (section 7.3).
 * @param {SdJwt} sdJwt
 * @param {string} holder the point of the holder's key
 * @param {Challenge} challenge
 * @param {number} now Unix seconds
 * @returns {Promise<boolean>}
 */
export async function isBound(sdJwt, holder, { audience, nonce }, now) {
  const binding = sdJwt.keyBinding;
  if (!binding) {
    return false;
  }
  const { header, payload } = binding;
  const isAnswer = header.typ === KEY_BINDING && payload.aud === audience && payload.nonce === nonce;
  const isFresh = Number.isInteger(payload.iat) && Math.abs(payload.iat - now) <= KEY_BINDING_TOLERANCE;
  const isOfThese = payload.sd_hash === (await digestOf(writeSdJwt(sdJwt)));
  return isAnswer && isFresh && isOfThese && isJwtSignedWith(binding, holder);
}
