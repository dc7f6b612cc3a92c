// Offline storage on a carer's phone. It does not import the application kit, so it can be tested in Node.
//
// The family cache has initials and hours, but no names, addresses or visits, and expires after three days. The outbox
// has the times of unsent visits. Both belong to one person and outlive the session.
/** @import { Delivery } from '../common/outbox.js' */
/** @import { CaseView } from './types.js' */
import { StoredOutbox } from '../common/outbox.js';

/** @typedef {{id: string, label: string, left: number}} KnownFamily */

/**
 * @typedef {object} UnsentVisit
 * @property {string} id its key in the storage
 * @property {string} family the id of the case
 * @property {{id: string, start: string, quarters: number}} visit
 * @property {string} [reason] why the server rejected it
 */

const MEMORY_MILLIS = 3 * 24 * 60 * 60 * 1_000;
const UNPROCESSABLE = 422;

/** Transient rejections, after which the visit stays queued for a retry. */
const PASSING = ['NotAllowed', 'NotConfirmed', 'Overtaken', 'RequestExpired', 'AlreadyReceived', 'NumberUsed'];

/**
 * @param {Storage} storage
 * @param {string} prefix
 * @param {(unsent: UnsentVisit) => Promise<unknown>} send
 * @returns {StoredOutbox<UnsentVisit, Delivery>}
 */
export function visitOutbox(storage, prefix, send) {
  /** @type {Promise<unknown>} visits go one after another, since each is a version of the same dossier */
  let last = Promise.resolve();
  return new StoredOutbox(storage, prefix, (unsent) => {
    /** @type {Promise<Delivery>} */
    const delivery = last
      .then(() => send(unsent))
      .then(
        () => ({ status: 'booked' }),
        (problem) =>
          problem.status === UNPROCESSABLE && !PASSING.includes(problem.reason)
            ? { status: 'refused', problem }
            : { status: 'unknown' },
      );
    last = delivery;
    return delivery;
  });
}

/**
 * @param {Storage} storage
 * @param {string} key
 * @param {string} person
 * @param {CaseView[]} cases
 * @param {number} now
 */
export function rememberFamilies(storage, key, person, cases, now) {
  const families = cases.map(({ id, name, hours }) => ({
    id,
    label: name
      .split(' ')
      .map((word) => `${[...word][0]}.`)
      .join(''),
    left: hours.left,
  }));
  storage.setItem(key, JSON.stringify({ person, until: now + MEMORY_MILLIS, families }));
}

/**
 * Returns the cached families. Deletes a cache that has expired or belongs to another person.
 * @param {Storage} storage
 * @param {string} key
 * @param {string | undefined} person undefined after signing out
 * @param {number} now
 * @returns {KnownFamily[]}
 */
export function recallFamilies(storage, key, person, now) {
  const kept = JSON.parse(storage.getItem(key) ?? 'null');
  if (kept && kept.person === person && now < kept.until) {
    return kept.families;
  }
  storage.removeItem(key);
  return [];
}
