// Chart geometry: ticks, lines and bands. Does not use the DOM.

/** @typedef {number | null | undefined} Measurement a value, or none */

const TICK_INTERVALS = 4;
const ROUND_STEPS = [1, 2, 5, 10];

/**
 * @param {Measurement} value
 * @returns {value is number}
 */
export function isMeasured(value) {
  return Number.isFinite(value);
}

/**
 * Evenly spaced round ticks that span 0 and the maximum value. Integer data gets integer ticks.
 * @param {Measurement[]} values
 * @returns {number[]} at least two, ascending
 */
export function ticksFor(values) {
  const measured = values.filter(isMeasured);
  const low = measured.reduce((minimum, value) => Math.min(minimum, value), 0);
  const high = measured.reduce((greatest, value) => Math.max(greatest, value), 0);
  if (low === high) {
    return [0, 1];
  }
  const roughStep = Math.max((high - low) / TICK_INTERVALS, measured.every(Number.isInteger) ? 1 : 0);
  const magnitude = 10 ** Math.floor(Math.log10(roughStep));
  const step = magnitude * (ROUND_STEPS.find((round) => round * magnitude >= roughStep) ?? 1);
  const first = Math.floor(low / step);
  const count = Math.ceil(high / step) - first + 1;
  return Array.from({ length: count }, (_, index) => Number(((first + index) * step).toPrecision(12)));
}

/**
 * Splits values into contiguous runs, so that a missing value is never drawn as if it had been measured.
 * @param {Measurement[]} values
 * @returns {number[][]} the indexes of each stretch
 */
export function stretchesOf(values) {
  /** @type {number[][]} */
  const stretches = [];
  values.forEach((value, index) => {
    if (isMeasured(value)) {
      if (!isMeasured(values[index - 1])) {
        stretches.push([]);
      }
      stretches[stretches.length - 1].push(index);
    }
  });
  return stretches;
}

/**
 * The contiguous runs of columns without a value.
 * @param {Measurement[]} values
 * @param {number} columns their number; there may be fewer values
 * @returns {number[][]} the indexes of each gap
 */
export function gapsOf(values, columns) {
  return stretchesOf(Array.from({ length: columns }, (_, column) => (isMeasured(values[column]) ? null : 0)));
}

/**
 * The columns to label: evenly spaced, starting with the first.
 * @param {number} columns
 * @param {number} maxLabels
 * @returns {number[]} their indexes
 */
export function labelledColumns(columns, maxLabels) {
  const stride = Math.max(1, Math.ceil(columns / maxLabels));
  return Array.from({ length: Math.ceil(columns / stride) }, (_, index) => index * stride);
}

/**
 * Drops the cents from axis labels if all are whole amounts of money.
 * @param {string[]} labels
 * @returns {string[]}
 */
export function withoutZeroCents(labels) {
  const zeroCents = /[.,]00$/;
  return labels.every((label) => zeroCents.test(label)) ? labels.map((label) => label.replace(zeroCents, '')) : labels;
}
