// Strict parsing of ES256-signed JSON Web Tokens (RFC 7519): a token has one encoding and means the same in every
// parser.
import { fromUtf8, utf8 } from '../../../js/client/bytes.js';
import { check } from '../../../js/client/errors.js';
import { isSignedWith, signWith } from './es256.js';

/** @typedef {Record<string, any>} JsonObject */
/** @typedef {{header: JsonObject, payload: JsonObject, signed: string, signature: Uint8Array}} Jwt */

const MAX_DEPTH = 16;

/** Matches a token in valid JSON: a string (with its colon if it is a key), a number or a bracket. */
const TOKEN = /("(?:[^"\\]|\\.)*")(\s*:)?|(-?\d[\d.eE+-]*)|[[\]{}]/g;

/**
 * @param {Uint8Array} bytes
 * @returns {string}
 */
export function toBase64Url(bytes) {
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/**
 * @param {unknown} text
 * @returns {Uint8Array}
 * @throws {LedgerError} MALFORMED for padding, spare bits and all else that `toBase64Url` does not write
 */
export function fromBase64Url(text) {
  check(typeof text === 'string' && /^[\w-]*$/.test(text) && text.length % 4 !== 1, 'expected Base64url');
  const binary = atob(text.replaceAll('-', '+').replaceAll('_', '/'));
  const bytes = Uint8Array.from(binary, (character) => character.charCodeAt(0));
  check(toBase64Url(bytes) === text, 'Base64url has spare bits');
  return bytes;
}

/**
 * @param {unknown} value
 * @returns {value is JsonObject}
 */
export function isObject(value) {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/**
 * Rejects what `JSON.parse` allows: duplicate keys, fractions, unpaired surrogates and deep nesting.
 * @param {string} json valid
 */
function checkStrict(json) {
  /** @type {Set<string>[]} the names in each open object or array */
  const levels = [];
  for (const [token, string, colon, number] of json.matchAll(TOKEN)) {
    if (string) {
      const text = JSON.parse(string);
      check(!/\p{Cs}/u.test(text), 'a text has half a character');
      if (colon) {
        const names = levels[levels.length - 1];
        check(!names.has(text), 'a name appears twice');
        names.add(text);
      }
    } else if (number) {
      const isWhole = /^(0|-?[1-9]\d{0,18})$/.test(number);
      check(isWhole && BigInt.asIntN(64, BigInt(number)) === BigInt(number), 'a number is not whole, or too large');
    } else if ('[{'.includes(token)) {
      check(levels.push(new Set()) <= MAX_DEPTH, 'the JSON is nested too deeply');
    } else {
      levels.pop();
    }
  }
}

/**
 * @param {string} part JSON in Base64url
 * @returns {unknown}
 * @throws if it is not
 */
export function decodeJson(part) {
  const json = fromUtf8(fromBase64Url(part));
  const value = JSON.parse(json);
  checkStrict(json);
  return value;
}

/**
 * Parses a token without verifying its signature.
 * @param {string} text
 * @returns {Jwt}
 * @throws if it is none, has another algorithm than ES256, or needs an extension
 */
export function readJwt(text) {
  const parts = text.split('.');
  check(parts.length === 3, 'a JWT has three parts');
  const [header, payload] = parts.slice(0, 2).map(decodeJson);
  check(isObject(header) && isObject(payload), 'a part of a JWT is no object');
  check(header.alg === 'ES256' && !Object.hasOwn(header, 'crit'), 'a JWT is not plain ES256');
  return { header, payload, signed: `${parts[0]}.${parts[1]}`, signature: fromBase64Url(parts[2]) };
}

/**
 * @param {Jwt} jwt
 * @param {string} point
 * @returns {Promise<boolean>}
 */
export function isJwtSignedWith({ signed, signature }, point) {
  return isSignedWith(point, signature, utf8(signed));
}

/**
 * @param {string} type the header's `typ`
 * @param {JsonObject} payload
 * @param {CryptoKey} privateKey
 * @returns {Promise<string>}
 */
export async function signJwt(type, payload, privateKey) {
  const parts = [{ alg: 'ES256', typ: type }, payload];
  const signed = parts.map((part) => toBase64Url(utf8(JSON.stringify(part)))).join('.');
  return `${signed}.${toBase64Url(await signWith(privateKey, utf8(signed)))}`;
}
