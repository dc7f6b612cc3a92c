// The header's line for a signed-in resident. It keeps the session alive while she works, and ends it when she has left.
import { badge, el, fill, note } from '../../../parts.js';
import { storageKey } from '../state.js';
import { MINUTE, SECOND } from '../time.js';
import { currentSession, lastSession, signOutResident } from './session.js';
import { t } from './texts.js';

/** Polls, because a single timer would fire late after the computer sleeps. */
const CHECK_INTERVAL = 5 * SECOND;
const WARNING_TIME = 2 * MINUTE;
const KEEP_ALIVE_INTERVAL = 30 * SECOND;

/** @type {HTMLElement | undefined} */
let notice;

/** @type {'' | 'bar.idle' | 'bar.ending'} */
let shownWarning = '';

/** All tabs share the time of the last input, so that an idle tab does not sign out the one in use. */
function activityKey() {
  return storageKey('resident activity');
}

function noteActivity() {
  localStorage.setItem(activityKey(), String(Date.now()));
}

/** Reloads, so that nothing of the resident stays on the screen or in memory. */
async function leave() {
  await signOutResident();
  location.reload();
}

/** @param {HTMLElement} place for a warning */
async function check(place) {
  const session = lastSession();
  if (session?.endsAt === undefined) {
    return;
  }
  const activeAt = Number(localStorage.getItem(activityKey()));
  const idleEnd = activeAt + session.maxIdle;
  const left = Math.min(idleEnd, session.endsAt) - Date.now();
  if (left <= 0) {
    await leave();
    return;
  }
  const cause = idleEnd < session.endsAt ? 'bar.idle' : 'bar.ending';
  const warning = left <= Math.min(WARNING_TIME, session.maxIdle / 2) ? cause : '';
  if (warning !== shownWarning) {
    shownWarning = warning; // a screen reader announces each change
    fill(place, warning ? note('warn', t(warning)) : null);
  }
  const isDue = activeAt > session.checkedAt && Date.now() - session.checkedAt > KEEP_ALIVE_INTERVAL;
  if (isDue && (await currentSession()).endsAt === undefined) {
    await leave();
  }
}

/**
 * @param {Promise<string | undefined>} [loadingName]
 * @returns {HTMLElement}
 */
export function sessionBar(loadingName) {
  noteActivity();
  if (!notice) {
    const place = el('div', { role: 'alert' });
    notice = place;
    addEventListener('pointerdown', noteActivity);
    addEventListener('keydown', noteActivity);
    addEventListener('pageshow', (event) => event.persisted && location.reload()); // the back button
    setInterval(() => place.isConnected && check(place).catch(() => undefined), CHECK_INTERVAL);
  }
  const demo = lastSession()?.demo && badge('warn', t('bar.demo'));
  const signOut = el('button', { onclick: leave }, t('signOut'));
  const who = el('span', t('bar.signedIn'));
  loadingName?.then((name) => name && fill(who, t('bar.signedInAs', { name }))).catch(() => undefined);
  return el('div', el('div.row.sign-in', who, demo, signOut), notice);
}
