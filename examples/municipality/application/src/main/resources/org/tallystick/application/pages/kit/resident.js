// Restricts a role to signed-in residents. Its module has the line `export { gate, bar } from '../kit/resident.js'`.
import { card, el, note, session } from '../../parts.js';
import { sessionBar } from './resident/bar.js';
import { currentSession, lastSession, leaveToSignIn } from './resident/session.js';
import { t } from './resident/texts.js';

/** @import { Child } from '../../parts.js' */
/** @import { Client } from '../../tallystick.js' */
/** @import { Screen } from './router.js' */

/**
 * Connects with the key of the signed-in resident, and asks a visitor to sign in.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  const { client, endsAt, isOffered } = await currentSession();
  if (endsAt === undefined) {
    return { title: t('signIn'), draw: () => (isOffered ? residentSignInCard() : note('warn', t('notOffered'))) };
  }
  session.client = client;
  return undefined;
}

/**
 * The header's line with the button to sign out. It warns before the session ends, and then clears the screen.
 * It is empty unless `gate` or `residentClient` has found a session.
 * @param {(client: Client) => Promise<string | undefined>} [loadName] tells who is signed in; a failure is ignored
 * @returns {Child}
 */
export function bar(loadName) {
  const current = lastSession();
  return current?.endsAt === undefined ? null : sessionBar(loadName?.(current.client));
}

/**
 * Sends no request: it reports the session that `gate` or `residentClient` has last found.
 * @returns {string | undefined} an identifier of the signed-in resident, to mark what the browser stores for her
 */
export function residentSubject() {
  return lastSession()?.subject ?? undefined;
}

/**
 * The card that asks a visitor to sign in.
 * @param {string} [back] the fragment of the address to return to; by default the present one
 * @returns {HTMLElement}
 */
export function residentSignInCard(back = location.hash) {
  return card(
    null,
    el('p', t('card.hint')),
    el('div.row', el('button.primary', { onclick: () => leaveToSignIn(back) }, t('signIn'))),
  );
}

/** @returns {Promise<boolean>} whether this node has an identity broker, and nobody is signed in on this browser */
export async function offersSignIn() {
  const { isOffered, endsAt } = await currentSession();
  return isOffered && endsAt === undefined;
}

/**
 * For a role with a key of its own that also acts for the signed-in resident: pass the client to `read` or `write`.
 * @returns {Promise<Client | undefined>} undefined unless a resident is signed in on this browser
 */
export async function residentClient() {
  const { client, endsAt } = await currentSession();
  return endsAt === undefined ? undefined : client;
}
