// Renders an order's steps as text. The browser decodes and hashes the calls itself; the server adds only the dossier
// contents and each step's outcome.
import { card, disclosure, el, fields, link, note, sentence } from '../../../parts.js';
import { language } from '../../../words.js';
import { pathInRole } from '../address.js';
import { wordsFor } from '../language.js';
import { read } from '../operations.js';
import { linkButton, row } from '../widgets.js';
import { isAdoption, isChangeOf, withoutBookkeeping } from './calls.js';
import { versionChange } from './parts.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { ContractRecord, ReadOrder } from '../../../tallystick.js' */
/** @import { Summary } from '../orders.js' */
/** @import { VersionChange } from './parts.js' */

/**
 * As `KitOperations.StepView`.
 * @typedef {object} StepView
 * @property {number} index
 * @property {{change?: VersionChange}[]} calls
 * @property {{reason: string, text: Record<string, string>}} [failure]
 */

/** @typedef {(value: any) => Child | Promise<Child>} CallSentence gets the call's fields; numbers are strings */

/** @type {Map<string, CallSentence>} */
const callSentences = new Map();

/**
 * Registers application-specific call descriptions, which show names instead of ids. Other calls use their contract's
 * description. A `div` can hold longer text. If a function throws, the order shows the error and can only be rejected.
 * @param {Record<string, CallSentence>} sentences by `contract.Call`; one that gives nothing leaves it to the contract
 */
export function defineCallSentences(sentences) {
  Object.entries(sentences).forEach(([call, describe]) => callSentences.set(call, describe));
}

/**
 * @param {Summary} summary
 * @param {ReadOrder} calls
 * @param {Record<string, string>} parameters the first step, and the filters of `ShowSteps`
 * @returns {Promise<Child>}
 */
export async function stepsCard({ order, state, failed: failures }, calls, { from = '0', call, field, failed }) {
  const start = Number(from);
  /** @type {{steps: StepView[], next?: number}} */
  const page = await read('ShowSteps', { order, from: start, call, field, failed: failed ? true : undefined });
  const isFiltered = Boolean(call || field || failed);
  const views = new Map(page.steps.map((view) => [view.index, view]));
  const unfiltered = calls.steps.slice(start, page.next ?? undefined).map((_, offset) => start + offset);
  const indexes = isFiltered ? [...views.keys()] : unfiltered;
  const items = await Promise.all(indexes.map((index) => stepItem(index, calls.steps[index], views.get(index))));
  const further = page.next && pathInRole('order', { id: order, from: page.next, call, field, failed });
  const all = link(pathInRole('order', { id: order }), t('order.allSteps'));
  return card(
    stepsTitle(state, failures),
    (isFiltered || start > 0 || page.next != null) &&
      el('p.soft', t('order.onlySome'), ' ', (isFiltered || start > 0) && all),
    el('ol.steps', items),
    further ? row(linkButton(further, t('order.moreSteps'))) : null,
  );
}

/**
 * Uses the past tense only if every step has taken effect, and the future tense only while a step still can.
 * @param {Summary['state']} state
 * @param {number} failures
 */
export function stepsTitle(state, failures) {
  if (state === 'DONE' && failures === 0) {
    return t('order.hasHappened');
  }
  return ['DONE', 'REJECTED', 'EXPIRED'].includes(state) ? t('order.wasOrdered') : t('order.willHappen');
}

/**
 * @param {number} index
 * @param {ContractRecord[]} step
 * @param {StepView} [view]
 */
async function stepItem(index, step, view) {
  const told = withoutBookkeeping(step).map((call) => callInWords(call, view?.calls[step.indexOf(call)]?.change));
  const failure = view?.failure;
  const reason = failure && (failure.text[language] ?? wordsFor('reason', failure.reason) ?? failure.reason);
  const details = step.map((call) => [el('p', el('code', `${call.contract}.${call.name}`)), fields(call)]);
  return el(
    'li',
    { value: index + 1 },
    await Promise.all(told),
    reason && note('bad', t('order.stepFailed', { reason })),
    disclosure(t('order.details'), details),
  );
}

/**
 * @param {ContractRecord} call
 * @param {VersionChange} [change]
 * @returns {Promise<Child>}
 */
async function callInWords(call, change) {
  if (isAdoption(call)) {
    return isChangeOf(change, call) ? versionChange(change) : note('bad', t('order.unseen'));
  }
  const own = await callSentences.get(`${call.contract}.${call.name}`)?.(call.value);
  return own instanceof HTMLDivElement ? own : el('p', own || sentence(call, { whole: true }));
}
