// The overview's amounts and totals. Does not use the DOM.

/** @typedef {'agreed' | 'done' | 'awaiting' | 'disputed' | 'billed' | 'paid' | 'byOthers' | 'left'} FigureName */
/** @typedef {{month: number, done: number, billed: number, paid: number}} MonthFigures */

/**
 * @typedef {object} AgreementFigures
 * @property {string} id
 * @property {string} title
 * @property {string} counterpart
 * @property {boolean} isClient
 * @property {'SIGNED' | 'RUNNING' | 'EXHAUSTED' | 'ENDED'} phase
 * @property {boolean} isTransferred
 * @property {Record<FigureName, number>} figures
 * @property {MonthFigures[]} months
 */

export const MONTHS = Array.from({ length: 12 }, (_, index) => index + 1);

/**
 * Cumulative totals of the given agreements at the end of each month.
 * @param {AgreementFigures[]} agreements
 * @param {'done' | 'billed' | 'paid'} name
 * @param {number} lastMonth later months get null
 * @returns {(number | null)[]}
 */
export function runningTotals(agreements, name, lastMonth) {
  const all = agreements.flatMap(({ months }) => months);
  return MONTHS.map((end) =>
    end > lastMonth ? null : all.filter(({ month }) => month <= end).reduce((total, each) => total + each[name], 0),
  );
}

/**
 * The progress of each stage as a percentage of the agreed amount. No stage exceeds the previous one.
 * @param {Record<FigureName, number>} figures
 * @returns {{done: number, billed: number, paid: number}}
 */
export function sharesOf({ agreed, done, billed, paid, byOthers }) {
  const own = agreed - byOthers;
  /** @param {number[]} amounts */
  const share = (...amounts) => (own > 0 ? (100 * Math.max(0, Math.min(own, ...amounts))) / own : 0);
  return { done: share(done), billed: share(done, billed), paid: share(done, billed, paid) };
}
