// Renders an order's steps as text. The browser decodes and hashes the calls itself; the server adds only the dossier
// contents and each step's outcome.
import { el, fields, link, note, sentence } from '../../../parts.js';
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
 * @param {boolean} isDescribed whether the order's table makes the contracts' own sentences redundant
 * @returns {Promise<{inWords: Child, details: Child}>} one page of steps; the details have all fields of all calls
 */
export async function renderSteps({ order }, calls, { from = '0', call, field, failed }, isDescribed) {
  const start = Number(from);
  /** @type {{steps: StepView[], next?: number}} */
  const page = await read('ShowSteps', { order, from: start, call, field, failed: failed ? true : undefined });
  const isFiltered = Boolean(call || field || failed);
  const views = new Map(page.steps.map((view) => [view.index, view]));
  const unfiltered = calls.steps.slice(start, page.next ?? undefined).map((_, offset) => start + offset);
  const indexes = isFiltered ? [...views.keys()] : unfiltered;
  const isBrief = isDescribed && !isFiltered && start === 0;
  const items = await Promise.all(
    indexes.map((index) => stepItem(index, calls.steps[index], views.get(index), isBrief)),
  );
  const further = page.next && pathInRole('order', { id: order, from: page.next, call, field, failed });
  const all = link(pathInRole('order', { id: order }), t('order.allSteps'));
  /** @param {Child[]} steps */
  const listOf = (steps) => [
    (isFiltered || start > 0 || page.next != null) &&
      el('p.soft', t('order.onlySome'), ' ', (isFiltered || start > 0) && all.cloneNode(true)),
    el(calls.steps.length > 1 ? 'ol.steps' : 'ol.steps.single', steps),
    further ? row(linkButton(further, t('order.moreSteps'))) : null,
  ];
  return {
    inWords: (items.some(Boolean) || !isBrief) && listOf(items),
    details: listOf(indexes.map((index) => el('li', { value: index + 1 }, calls.steps[index].map(callDetails)))),
  };
}

/** @param {ContractRecord} call */
function callDetails(call) {
  return [el('p', el('code', `${call.contract}.${call.name}`)), fields(call)];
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
 * @param {StepView | undefined} view
 * @param {boolean} isBrief
 * @returns {Promise<Child>} nothing if the step has nothing to tell
 */
async function stepItem(index, step, view, isBrief) {
  const told = await Promise.all(
    withoutBookkeeping(step).map((call) => callInWords(call, view?.calls[step.indexOf(call)]?.change, isBrief)),
  );
  const failure = view?.failure;
  const reason = failure && (failure.text[language] ?? wordsFor('reason', failure.reason) ?? failure.reason);
  const content = [...told, reason && note('bad', t('order.stepFailed', { reason }))];
  return content.some(Boolean) && el('li', { value: index + 1 }, content);
}

/**
 * @param {ContractRecord} call
 * @param {VersionChange | undefined} change
 * @param {boolean} isBrief omits the contract's own sentence
 * @returns {Promise<Child>}
 */
async function callInWords(call, change, isBrief) {
  if (isAdoption(call)) {
    return isChangeOf(change, call) ? versionChange(change) : note('bad', t('order.unseen'));
  }
  const own = await callSentences.get(`${call.contract}.${call.name}`)?.(call.value);
  if (own) {
    return own instanceof HTMLDivElement ? own : el('p', own);
  }
  return !isBrief && el('p', sentence(call));
}
