// Shows the age of the verifier's trust data (called "the lists" in the UI) and the trusted issuers.
import { MINUTE, disclosure, el, explain, facts, fill, isUnreachable, note, problem } from '../kit/kit.js';
import { ageInWords, isClockBehind, isStale } from './sentence.js';
import { t } from './texts.js';

/** @import { Genesis, LedgerError } from '../../tallystick.js' */
/** @import { Renewal } from './store.js' */

/**
 * Explains why the lists could not be refreshed.
 * @param {unknown} error
 * @returns {HTMLElement}
 */
export function explainRenewal(error) {
  const { reason } = /** @type {LedgerError} */ (error);
  if (isUnreachable(error)) {
    return el('p.soft', t('lists.offline'));
  }
  return reason === 'BAD_PROOF' ? note('bad', t('lists.rejected')) : explain(error);
}

/**
 * After a recovery the user must confirm its id, as in the block explorer.
 * @param {unknown} error
 * @returns {HTMLElement}
 */
export function explainOrAsk(error) {
  const { recovery } = /** @type {LedgerError} */ (error);
  return recovery ? problem(/** @type {LedgerError} */ (error)) : explainRenewal(error);
}

/**
 * Displays the age of the lists, updated as time passes. `show` replaces the lists.
 * @param {Renewal} first
 * @param {AbortSignal} [signal] ends the following
 */
export function listsStatus(first, signal) {
  const age = el('div');
  const failure = el('div');
  let { knowledge } = first;

  function showAge() {
    const { time, height, recoveries } = knowledge;
    const now = Date.now();
    const words = t('lists.age', { age: ageInWords(time, now), time, height });
    fill(
      age,
      isStale(time, now) ? note('warn', words, ' ', t('lists.stale')) : el('p.soft', words),
      isClockBehind(time, now) && note('warn', t('lists.clockBehind')),
      recoveries.map((recovery) => note('warn', t('lists.recovery', { height: recovery.height }))),
    );
  }

  /** @param {Renewal} renewal */
  function show(renewal) {
    ({ knowledge } = renewal);
    fill(failure, renewal.problem ? explainOrAsk(renewal.problem) : null);
    showAge();
  }

  const timer = setInterval(showAge, MINUTE);
  signal?.addEventListener('abort', () => clearInterval(timer));
  show(first);
  return { element: el('div.lists-age', age, failure), show, knowledge: () => knowledge };
}

/**
 * @param {Genesis} genesis
 * @returns {HTMLElement}
 */
export function trustedLedger({ network, chainId }) {
  const identity = facts([t('ledger.name'), network], [t('ledger.id'), el('code', chainId)]);
  return disclosure(t('ledger.question'), el('p', t('ledger.explanation')), identity);
}
