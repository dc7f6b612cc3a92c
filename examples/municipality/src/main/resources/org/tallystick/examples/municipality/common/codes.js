// Printed codes: 20 characters of Crockford's base 32, one for the kind and 19 random ones.
// PrintedCodes.java makes the same codes, and derives the same keys from them.
import { Key } from '../../tallystick.js';

/** The first character of a code. */
export const CODE_KIND = { card: 'P', coupon: 'B', shop: 'W' };

const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const RANDOM_CHARACTERS = 19;

/**
 * A code that cannot be guessed.
 * @param {string} kind one of `CODE_KIND`
 * @returns {string}
 */
export function newCode(kind) {
  const random = crypto.getRandomValues(new Uint8Array(RANDOM_CHARACTERS));
  return kind + Array.from(random, (byte) => ALPHABET[byte % ALPHABET.length]).join('');
}

/**
 * Forgives small letters, spaces, hyphens, and letters that were typed for the digits that they resemble.
 * @param {string} typed
 * @returns {string}
 */
export function normalizeCode(typed) {
  return typed.toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1');
}

/**
 * The key that a code stands for. It differs in each scheme, so the ledger does not link a card's schemes.
 * @param {string} code normalized
 * @param {string} [schemeName] empty for the code of a shop
 * @returns {Promise<Key>}
 */
export async function keyOfCode(code, schemeName = '') {
  const seed = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`printed code ${code} ${schemeName}`));
  return Key.fromSeed(new Uint8Array(seed));
}
