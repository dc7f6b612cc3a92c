// The keys of this browser, and what they sign. No key leaves the browser.
/** @import { Pass, SignedPass } from '../types.js' */
import { session, storedTrust } from '../../parts.js';
import { Key, connect, signStatement, verifyStatement } from '../../tallystick.js';
import { refuse } from './errors.js';
import { PASS_LIFETIME } from './passes.js';
import { ask } from './server.js';
import { storageKey, town } from './state.js';

/**
 * The key that this browser keeps under a name. A lock prevents two tabs from each making one.
 * @param {string} name
 * @param {Key} [initial] the key to keep if there is none yet; a new one by default
 * @returns {Promise<Key>}
 */
export async function ownKey(name, initial) {
  const place = storageKey(name);
  return navigator.locks.request('keys', async () => {
    const kept = await Key.load(place);
    if (kept) {
      return kept;
    }
    const key = initial ?? (await Key.generate());
    await key.save(place);
    return key;
  });
}

/**
 * Makes all further requests with a key.
 * @param {Key} key
 * @returns {Promise<void>}
 */
export async function connectWith(key) {
  session.client = await connect('..', { chainId: town.chainId, key });
  session.client.trust = storedTrust(town.chainId);
}

/**
 * Connects with the key that a family's letter activates.
 * @returns {Promise<void>}
 */
export async function connectAsPhone() {
  await connectWith(await ownKey('phone'));
}

/**
 * Connects as an officer or auditor.
 * @param {string} [ticket] from the made-up identity service; without one, the key keeps the role that it has
 * @returns {Promise<void>}
 */
export async function connectAsStaff(ticket) {
  await connectWith(await ownKey('staff'));
  if (ticket) {
    await ask('signIn', { ticket });
  }
}

/**
 * Signs a holder's consent to one payment.
 * @param {Key} key
 * @param {Omit<Pass, 'validUntil'> & {validUntil?: string}} pass valid for `PASS_LIFETIME` by default
 * @param {string} [signer] the account that pays; that of the key by default
 * @returns {Promise<SignedPass>}
 */
export function signPass(key, pass, signer) {
  const validUntil = pass.validUntil ?? new Date(Date.now() + PASS_LIFETIME).toISOString();
  return signStatement(town.chainId, entitlementSchema(), 'Pass', { ...pass, validUntil }, [key], signer);
}

/**
 * Whether the signatures of a pass are right. Needs no connection.
 * @param {SignedPass} pass
 * @returns {Promise<boolean>}
 */
export function verifyPass(pass) {
  return verifyStatement(town.chainId, entitlementSchema(), 'Pass', pass);
}

function entitlementSchema() {
  return session.client.contracts.get('entitlement') ?? refuse('NotFound');
}
