// The town keeps a letter's code for the phone, encrypted under its recovery code, as `SealedLetter.java` has it.
// With it the phone opens the rights that are granted later.
import { fromHex, toHex } from '../../tallystick.js';

/**
 * @param {Uint8Array} bytes
 * @param {string} recoveryCode
 */
async function padded(bytes, recoveryCode) {
  const secret = new TextEncoder().encode(`sealed letter ${recoveryCode}`);
  const pad = new Uint8Array(await crypto.subtle.digest('SHA-256', secret));
  return bytes.map((byte, index) => byte ^ pad[index]);
}

/**
 * @param {string} letter
 * @param {string} recoveryCode
 * @returns {Promise<string>}
 */
export async function sealLetter(letter, recoveryCode) {
  return toHex(await padded(new TextEncoder().encode(letter), recoveryCode));
}

/**
 * @param {string} sealed
 * @param {string} recoveryCode
 * @returns {Promise<string>} the letter's code
 */
export async function openLetter(sealed, recoveryCode) {
  return new TextDecoder().decode(await padded(fromHex(sealed), recoveryCode));
}
