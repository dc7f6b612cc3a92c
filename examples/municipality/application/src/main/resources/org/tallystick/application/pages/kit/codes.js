// Printed codes: 20 characters of Crockford's base 32. One is the kind, 18 are random, and the last is a check
// character. PrintedCode.java parses the same codes, and derives the same keys from them.
import { Key } from '../../tallystick.js';
import { ensure } from './errors.js';

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const LENGTH = 20;
const RANDOM_CHARACTERS = 18;

/** A first share starts with 0 to 4, a second with 5 to 9. The two digits together encode the code's kind. */
const DIGITS_PER_SHARE = 5;

/** x^5 + x^2 + 1, which makes the characters a finite field in which the powers of x are distinct for 31 positions. */
const FIELD_POLYNOMIAL = 0b100101;

/**
 * Detects any single wrong character and any transposition.
 * @param {string} characters
 */
function checkCharacter(characters) {
  let check = 0;
  for (const character of characters) {
    const shifted = (check ^ ALPHABET.indexOf(character)) << 1;
    check = shifted < ALPHABET.length ? shifted : shifted ^ FIELD_POLYNOMIAL;
  }
  return ALPHABET[check];
}

/**
 * Generates a random, unguessable code.
 * @param {string} kind its first character: a capital other than I, L, O and U
 * @returns {string}
 */
export function newCode(kind) {
  if (kind.length !== 1 || !ALPHABET.includes(kind)) {
    throw new Error(`the kind of a code must be one of ${ALPHABET}`);
  }
  const random = crypto.getRandomValues(new Uint8Array(RANDOM_CHARACTERS));
  const characters = kind + Array.from(random, (byte) => ALPHABET[byte % ALPHABET.length]).join('');
  return characters + checkCharacter(characters);
}

/**
 * Normalises case, spaces, hyphens, and letters that resemble digits.
 * @param {string} typed
 * @returns {string} unchecked
 */
export function normalizeCode(typed) {
  return typed.toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1');
}

/**
 * Normalises and validates a code, so that a typo does not use up an attempt on the server.
 * @param {string} typed a code, or its two shares one after the other
 * @returns {string}
 * @throws MistypedCode; OneShareOnly
 */
export function parseCode(typed) {
  const code = normalizeCode(typed);
  if (code.length === 2 * LENGTH) {
    return combineShares([code.slice(0, LENGTH), code.slice(LENGTH)].sort());
  }
  ensure(isValid(code), 'MistypedCode');
  ensure(!isShare(code), 'OneShareOnly');
  return code;
}

/** @param {string} code normalised */
function isValid(code) {
  const isWellFormed = code.length === LENGTH && [...code].every((character) => ALPHABET.includes(character));
  return isWellFormed && code.endsWith(checkCharacter(code.slice(0, -1)));
}

/**
 * Whether the text is one of the two shares of a code that was printed at a desk.
 * @param {string} typed
 * @returns {boolean}
 */
export function isShare(typed) {
  const code = normalizeCode(typed);
  return isValid(code) && /^\d/.test(code);
}

/**
 * @param {string} share
 * @returns {boolean}
 */
export function isFirstShare(share) {
  return Number(normalizeCode(share)[0]) < DIGITS_PER_SHARE;
}

/** @param {string[]} shares the first and the second */
function combineShares(shares) {
  ensure(shares.every(isShare), 'MistypedCode');
  ensure(isFirstShare(shares[0]) && !isFirstShare(shares[1]), 'OneShareOnly');
  const [first, second] = shares.map((share) => Array.from(share, (character) => ALPHABET.indexOf(character)));
  const kind = ALPHABET[(1 + first[0]) * DIGITS_PER_SHARE + second[0]];
  ensure(kind, 'MistypedCode');
  const random = first.map((value, index) => ALPHABET[value ^ second[index]]).slice(1, -1);
  const characters = kind + random.join('');
  return characters + checkCharacter(characters);
}

/**
 * Derives a key from a code. Each purpose has a different key, so uses of one code cannot be linked on the ledger.
 * @param {string} typed
 * @param {string} [purpose] such as the name of a scheme
 * @param {{portable?: boolean}} [options] as for `Key.fromSeed`
 * @returns {Promise<Key>}
 * @throws MistypedCode
 */
export async function keyOfCode(typed, purpose = '', options) {
  const text = new TextEncoder().encode(`printed code ${parseCode(typed)} ${purpose}`);
  return Key.fromSeed(new Uint8Array(await crypto.subtle.digest('SHA-256', text)), options);
}
