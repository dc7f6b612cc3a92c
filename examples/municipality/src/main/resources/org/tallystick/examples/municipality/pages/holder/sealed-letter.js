// The town stores a letter's code for the phone, encrypted under the recovery code; see `SealedLetter.java`. The phone
// uses it to unlock entitlements that are granted later.
import { fromHex, toHex } from '../../tallystick.js';
import { ensure } from '../kit/errors.js';

const TAG_DIGITS = 32;

/** @param {string} text */
async function hashOf(text) {
  return new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text)));
}

/**
 * @param {Uint8Array} bytes
 * @param {string} recoveryCode
 */
async function padded(bytes, recoveryCode) {
  const pad = await hashOf(`sealed letter ${recoveryCode}`);
  return bytes.map((byte, index) => byte ^ pad[index]);
}

/**
 * Without an authentication tag, the town could modify the ciphertext and use the phone as an oracle to learn the code.
 * @param {string} encrypted in hexadecimal
 * @param {string} recoveryCode
 */
async function withTag(encrypted, recoveryCode) {
  return encrypted + toHex(await hashOf(`tag of a letter ${recoveryCode} ${encrypted}`)).slice(0, TAG_DIGITS);
}

/**
 * @param {string} letter
 * @param {string} recoveryCode
 * @returns {Promise<string>}
 */
export async function sealLetter(letter, recoveryCode) {
  return withTag(toHex(await padded(new TextEncoder().encode(letter), recoveryCode)), recoveryCode);
}

/**
 * @param {string} sealed
 * @param {string} recoveryCode
 * @returns {Promise<string>} the letter's code
 * @throws AlteredSeal
 */
export async function openLetter(sealed, recoveryCode) {
  const encrypted = sealed.slice(0, -TAG_DIGITS);
  ensure(sealed === (await withTag(encrypted, recoveryCode)), 'AlteredSeal');
  return new TextDecoder().decode(await padded(fromHex(encrypted), recoveryCode));
}
