// A resident's session: the browser's key for it, and the steps to start and end it.
import { Key } from '../../../tallystick.js';
import { ensure } from '../errors.js';
import { forgetKey, keptKey, replaceKey } from '../keys.js';
import { clientFor, learnChainId, read, write } from '../operations.js';
import { withRetries } from '../sign-in/steps.js';
import { journey, updateJourney, wishToSignIn } from '../sign-in/tab.js';
import { SECOND } from '../time.js';

/** @import { Client } from '../../../tallystick.js' */

/**
 * @typedef {object} ResidentSession
 * @property {Client} client
 * @property {boolean} isOffered whether this node has an identity broker
 * @property {boolean} demo whether that is the demo broker
 * @property {number} maxIdle in milliseconds
 * @property {number} checkedAt when the server last restarted the idle time, by the browser's clock
 * @property {number} [endsAt] by the browser's clock; undefined while signed out
 * @property {string} [subject] the same in all sessions of one resident
 */

export const RESIDENT_SIGN_IN_PAGE = new URL('../resident-sign-in.html', import.meta.url);

const KEY_NAME = 'resident session';

/** @type {ResidentSession | undefined} */
let last;

/** @returns {ResidentSession | undefined} the result of the latest `currentSession` */
export function lastSession() {
  return last;
}

/**
 * Asks the server for the state of the session, which restarts its idle time.
 * @returns {Promise<ResidentSession>}
 */
export async function currentSession() {
  await learnChainId();
  const key = (await keptKey(KEY_NAME)) ?? (await Key.generate());
  const client = last?.client.account === key.account ? last.client : await clientFor(key);
  const { isOffered, demo, now, endsAt, maxIdleSeconds, subject } = await read('ShowResidentSession', {}, client);
  const checkedAt = Date.now();
  last = { client, isOffered, demo, subject, checkedAt, maxIdle: Number(maxIdleSeconds) * SECOND };
  if (endsAt) {
    last.endsAt = checkedAt + Date.parse(endsAt) - Date.parse(now);
  }
  return last;
}

/** @param {string} back the fragment of the address to come back to */
export function leaveToSignIn(back) {
  wishToSignIn(back);
  location.assign(RESIDENT_SIGN_IN_PAGE);
}

/**
 * Ends any session, and starts an attempt with a new key, so that no two residents ever share one.
 * @returns {Promise<{address: string, state: string}>} the broker's page
 */
export async function beginResidentSignIn() {
  await signOutResident();
  const client = await clientFor(await replaceKey(KEY_NAME, Key.generate));
  const start = await withRetries(() => read('BeginResidentSignIn', {}, client));
  updateJourney({ state: start.state, isWished: false });
  return start;
}

/**
 * Has the application verify the broker's response.
 * @param {{state: string, callback: object}} response
 * @throws SignInExpired for an answer that this tab does not wait for
 */
export async function finishResidentSignIn(response) {
  await learnChainId();
  const key = await keptKey(KEY_NAME);
  ensure(key && response.state === journey().state, 'SignInExpired');
  updateJourney({ state: undefined });
  const client = await clientFor(key);
  await withRetries(() => write('FinishResidentSignIn', response, { client }));
}

/** Deletes the key first. If the server then does not answer, nobody can use the session, and it ends by itself. */
export async function signOutResident() {
  await learnChainId();
  const key = await keptKey(KEY_NAME);
  await forgetKey(KEY_NAME);
  last = undefined;
  if (key) {
    await write('ResidentSignOut', {}, { client: await clientFor(key) }).catch(() => undefined);
  }
}
