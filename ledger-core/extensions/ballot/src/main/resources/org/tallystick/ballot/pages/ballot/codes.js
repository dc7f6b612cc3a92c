// Voter codes and the per-poll credentials derived from them ("Credentials" in the Belenios specification).
import { sha256, utf8 } from '../../js/client/bytes.js';
import { GENERATOR, mod } from './group.js';

const GROUPS = /^(.{5})(.{6})(.{5})(.{6})$/;
const BASE58 = /^[1-9A-HJ-NP-Za-km-z]*$/;
const SEPARATORS = /[\s\p{Pd}]/gu;

/** Maps characters that never occur in a code to the valid characters that they resemble. */
const LOOK_ALIKES = { I: '1', l: '1', O: 'o', 0: 'o' };

/**
 * Parses a typed code, tolerating spaces, dashes and look-alike characters. Case-sensitive.
 * @param {string} typed
 * @returns {string | undefined} in groups of 5, 6, 5 and 6 with dashes; undefined if it cannot be a code
 */
export function parseVoterCode(typed) {
  const characters = typed.replace(SEPARATORS, '').replace(/[IlO0]/g, (found) => Reflect.get(LOOK_ALIKES, found));
  return BASE58.test(characters) ? GROUPS.exec(characters)?.slice(1).join('-') : undefined;
}

/**
 * @param {string} uuid of the election
 * @param {string} code as `parseVoterCode` gives it
 * @returns {Promise<{secret: bigint, credential: string}>} the key that signs a ballot, and its public key
 */
export async function deriveCredential(uuid, code) {
  const halves = await Promise.all([0, 1].map((half) => sha256(utf8(`derive_credential|${uuid}|${half}|${code}`))));
  const secret = mod(BigInt(`0x${halves.join('')}`));
  return { secret, credential: GENERATOR.times(secret).encode() };
}
