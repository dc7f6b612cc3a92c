// Base45 (RFC 9285), which a QR code stores at 5.5 bits per character. The alphabet includes the space: never trim.
import { check } from '../../../js/client/errors.js';

const ALPHABET = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';
const BASE = ALPHABET.length;

/**
 * @param {Uint8Array} bytes
 * @returns {string}
 */
export function toBase45(bytes) {
  let text = '';
  for (let start = 0; start < bytes.length; start += 2) {
    const group = bytes.subarray(start, start + 2);
    let value = group.reduce((high, byte) => high * 256 + byte, 0);
    for (let digit = 0; digit <= group.length; digit++) {
      text += ALPHABET[value % BASE];
      value = Math.floor(value / BASE);
    }
  }
  return text;
}

/**
 * @param {string} text
 * @returns {Uint8Array}
 * @throws {LedgerError} MALFORMED unless `toBase45` could have written it
 */
export function fromBase45(text) {
  const bytes = [];
  for (let start = 0; start < text.length; start += 3) {
    const digits = Array.from(text.slice(start, start + 3), (character) => ALPHABET.indexOf(character));
    check(digits.length > 1 && !digits.includes(-1), 'the text is not valid Base45');
    const value = digits.reduceRight((high, digit) => high * BASE + digit, 0);
    check(value < 256 ** (digits.length - 1), 'a group of Base45 is too large');
    bytes.push(...(digits.length === 3 ? [value >> 8, value & 0xff] : [value]));
  }
  return Uint8Array.from(bytes);
}
