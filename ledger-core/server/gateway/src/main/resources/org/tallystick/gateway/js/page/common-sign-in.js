// The staff session, shared by an application's pages and the block explorer across all tabs.
import { Key } from '../../tallystick.js';
import { GATEWAY, hasStorage } from './session.js';

/**
 * The stored session. It affects only the display; permissions come from the key's roles on the ledger.
 * @typedef {object} SharedSignIn
 * @property {string} account of the key
 * @property {string} name
 * @property {string} person the pseudonym
 * @property {string[]} roles
 * @property {string} until when the roles end, by the ledger's clock
 * @property {number} endsAt the same by this browser's clock, in Unix milliseconds
 * @property {boolean} demo whether the person is one of a demonstration
 * @property {string} page the address of the application's page that renews a sign-in and signs out
 * @property {string} [signOut] the address that ends the session at the provider
 */

/** These keys include the path, because one host can serve several ledgers. */
const RECORD = `sign-in ${GATEWAY.pathname}`;
const SIGN_OUT_WISH = `sign-out ${GATEWAY.pathname}`;

/** The storage name of the session key. */
export const SIGN_IN_KEY = `staff ${GATEWAY.pathname}`;

/** @returns {SharedSignIn | undefined} also one that has ended */
export function sharedSignIn() {
  const stored = hasStorage() ? localStorage.getItem(RECORD) : null;
  return stored ? JSON.parse(stored) : undefined;
}

/** @param {SharedSignIn | undefined} signIn for all tabs; undefined signs them out */
export function shareSignIn(signIn) {
  if (signIn) {
    localStorage.setItem(RECORD, JSON.stringify(signIn));
  } else {
    localStorage.removeItem(RECORD);
  }
}

/**
 * Returns the session and its key, unless it has expired.
 * @returns {Promise<(SharedSignIn & {key: Key}) | undefined>}
 */
export async function currentSignIn() {
  const signIn = sharedSignIn();
  if (!signIn || signIn.endsAt <= Date.now()) {
    return undefined;
  }
  const key = await Key.load(SIGN_IN_KEY);
  return key?.account === signIn.account ? { ...signIn, key } : undefined;
}

/** @param {() => void} listener called when another tab has signed in, renewed or signed out */
export function onSignInChange(listener) {
  addEventListener('storage', ({ key }) => {
    if (key === RECORD || key === null) {
      listener();
    }
  });
}

/**
 * Navigates to the sign-out page. The intent is kept out of the URL, to prevent cross-site sign-out.
 * @param {SharedSignIn} signIn
 */
export function leaveToSignOut(signIn) {
  sessionStorage.setItem(SIGN_OUT_WISH, 'yes');
  location.assign(signIn.page);
}

/** Whether this tab was redirected by `leaveToSignOut`. Returns true only once. */
export function takeSignOutWish() {
  const isWished = sessionStorage.getItem(SIGN_OUT_WISH) !== null;
  sessionStorage.removeItem(SIGN_OUT_WISH);
  return isWished;
}
