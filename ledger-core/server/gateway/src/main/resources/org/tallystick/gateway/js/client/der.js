// A minimal ASN.1 DER (X.690) parser for certificates and time stamps.
import { ByteReader, U32, U8, fromUtf8, toHex } from './bytes.js';
import { check } from './errors.js';

export const Tag = {
  BOOLEAN: 0x01,
  INTEGER: 0x02,
  BIT_STRING: 0x03,
  OCTET_STRING: 0x04,
  OBJECT_ID: 0x06,
  UTC_TIME: 0x17,
  GENERALIZED_TIME: 0x18,
  BMP_STRING: 0x1e,
  SEQUENCE: 0x30,
  SET: 0x31,
  /** Add n to get the primitive tag `[n]`. */
  CONTEXT: 0x80,
  /** Add n to get the constructed tag `[n]`. */
  CONSTRUCTED_CONTEXT: 0xa0,
};

const LONG_FORM = 0x80;
const SEVEN_BITS = 0x7f;
const TIME = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(\.\d+)?Z$/;

/**
 * @typedef {object} DerValue
 * @property {number} tag
 * @property {Uint8Array} content
 * @property {Uint8Array} encoded with tag and length
 */

/**
 * @param {ByteReader} input
 * @returns {DerValue}
 */
function readValue(input) {
  const start = input.position;
  const tag = input.uint(U8);
  const first = input.uint(U8, LONG_FORM + U32);
  check(first !== LONG_FORM, 'DER has no indefinite lengths');
  const content = input.raw(first < LONG_FORM ? first : input.uint(first - LONG_FORM));
  return { tag, content, encoded: input.since(start) };
}

/**
 * Parses a single value, rejecting trailing bytes.
 * @param {Uint8Array} bytes
 * @throws {LedgerError} MALFORMED, as all functions here do for a value that is absent or of another type
 */
export function readDer(bytes) {
  return ByteReader.whole(bytes, readValue);
}

/**
 * @param {DerValue | undefined} value
 * @param {number} tag
 */
export function contentOf(value, tag) {
  check(value?.tag === tag, `expected a value with the tag ${tag}`);
  return value.content;
}

/**
 * The values inside a sequence, a set or a tagged value.
 * @param {DerValue | undefined} value
 * @param {number} [tag]
 */
export function partsOf(value, tag = Tag.SEQUENCE) {
  const input = new ByteReader(contentOf(value, tag));
  const parts = [];
  while (!input.isAtEnd) {
    parts.push(readValue(input));
  }
  return parts;
}

/**
 * The values inside the optional field `[number]`; none if it is absent.
 * @param {DerValue[]} fields
 * @param {number} number
 */
export function partsOfField(fields, number) {
  const field = fields.find(({ tag }) => tag === Tag.CONSTRUCTED_CONTEXT + number);
  return field ? partsOf(field, field.tag) : [];
}

/**
 * @param {DerValue | undefined} value
 * @returns {string} with dots between its numbers
 */
export function objectIdOf(value) {
  const numbers = [];
  let number = 0;
  for (const byte of contentOf(value, Tag.OBJECT_ID)) {
    number = number * LONG_FORM + (byte & SEVEN_BITS);
    if (byte < LONG_FORM) {
      numbers.push(number);
      number = 0;
    }
  }
  const [firstTwo, ...rest] = numbers;
  const first = Math.min(Math.floor(firstTwo / 40), 2);
  return [first, firstTwo - 40 * first, ...rest].join('.');
}

/**
 * Reads a non-negative integer.
 * @param {DerValue | undefined} value
 * @param {number} [tag]
 */
export function numberOf(value, tag = Tag.INTEGER) {
  const content = contentOf(value, tag);
  check(content.length <= U32 && content[0] < LONG_FORM, 'a number is negative or too large');
  return parseInt(toHex(content), 16);
}

/**
 * The bytes of a bit string, without the count of unused bits.
 * @param {DerValue | undefined} value
 */
export function bitsOf(value) {
  return contentOf(value, Tag.BIT_STRING).subarray(1);
}

/**
 * @param {DerValue | undefined} value
 * @returns {number} Unix milliseconds
 */
export function timeOf(value) {
  const hasShortYear = value?.tag === Tag.UTC_TIME;
  const text = fromUtf8(contentOf(value, hasShortYear ? Tag.UTC_TIME : Tag.GENERALIZED_TIME));
  const century = text < '50' ? '20' : '19'; // RFC 5280, section 4.1.2.5.1
  const [, year, month, day, hour, minute, second, fraction = ''] =
    TIME.exec(hasShortYear ? century + text : text) ?? [];
  const time = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}${fraction}Z`);
  check(year && !Number.isNaN(time), 'expected a time in UTC');
  return time;
}

/** @param {DerValue} value a string of any type */
export function textOf({ tag, content }) {
  return new TextDecoder(tag === Tag.BMP_STRING ? 'utf-16be' : 'utf-8').decode(content);
}

/**
 * @param {Uint8Array} first
 * @param {Uint8Array} second
 */
export function isSameBytes(first, second) {
  return first.length === second.length && first.every((byte, index) => byte === second[index]);
}
