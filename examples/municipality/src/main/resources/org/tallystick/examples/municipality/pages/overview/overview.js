// The dashboard: the user's pending tasks, and the status of each agreement.
/** @import { Child } from '../../parts.js' */
/** @import { AgreementFigures } from './figures.js' */
/** @import { NextStep } from './first-steps.js' */
/** @import { PendingTask } from './waiting.js' */
import { yearLinks, yearOf } from '../invoices/parts.js';
import { card, el, read } from '../kit/kit.js';
import { firstStepsCard } from './first-steps.js';
import { standingsTable } from './standings.js';
import { t } from './texts.js';
import { waitingCard } from './waiting.js';
import { yearCard } from './year.js';

/**
 * @typedef {object} Overview
 * @property {string} today
 * @property {number} year
 * @property {number[]} years
 * @property {{maximum: number, reserved: number, spent: number}} [budget]
 * @property {AgreementFigures[]} agreements
 * @property {PendingTask[]} waiting
 * @property {number} undelivered
 * @property {NextStep} [nextStep]
 */

/**
 * @param {Record<string, string>} parameters `year` is that of the charts
 * @returns {Promise<Child>}
 */
export async function drawOverview({ year }) {
  /** @type {Overview} */
  const overview = await read('ShowOverview', { year: yearOf(year) });
  const { agreements, nextStep } = overview;
  const waiting = [...(await stuckEntries(overview)), ...overview.waiting];
  const sides = /** @type {const} */ (['client', 'supplier'])
    .map((side) => ({ side, own: agreements.filter(({ isClient }) => isClient === (side === 'client')) }))
    .filter(({ own }) => own.length > 0);
  return [
    (waiting.length > 0 || !nextStep) && waitingCard(waiting, overview.today),
    nextStep && firstStepsCard(nextStep),
    sides.map(({ side, own }) => card(t(`side.${side}`), standingsTable(t(`side.${side}`), own))),
    yearLinks('', overview),
    el(
      'div.overview-years',
      sides.map(({ side, own }) => yearCard(side, own, overview)),
    ),
  ];
}

/**
 * Only the link itself knows whether entries wait because it fails.
 * @param {Overview} overview
 * @returns {Promise<PendingTask[]>}
 */
async function stuckEntries({ undelivered }) {
  const isStuck = undelivered > 0 && (await read('ShowDeliveries', { before: 1 })).delivering;
  return isStuck ? [{ kind: 'STUCK_ENTRIES', title: '', count: undelivered, cents: 0 }] : [];
}
