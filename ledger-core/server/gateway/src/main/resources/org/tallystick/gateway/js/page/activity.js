// Computes the data of the overview's charts. Does not use the DOM.

/** @typedef {{height: string, hash: string, parent: string, time: string, transactionCount: number}} BlockLine */

const MIN_COLUMNS = 20;
const MAX_COLUMNS = 30;
const MAX_BLOCKS = 2_000;
const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
export const DAY = 24 * HOUR;
const STEPS = [SECOND, 5 * SECOND, 15 * SECOND, MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 6 * HOUR, DAY, 7 * DAY];

/** The upper bounds of the node's histogram buckets; mirrors `Metrics.Durations.BOUNDS`. */
const BOUNDS_MILLIS = [1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 5_000];

/** The chart merges the buckets between these bounds. */
export const FINALITY_BOUNDS_MILLIS = [10, 50, 250, 1_000, 5_000];

/**
 * Prepends newer blocks to the known ones if they form one chain; otherwise keeps only the newer blocks.
 * @param {BlockLine[]} newer the newest first, as the result is
 * @param {BlockLine[]} known
 * @returns {BlockLine[]}
 */
export function joinBlocks(newer, known) {
  const parent = known.findIndex(({ hash }) => hash === newer.at(-1)?.parent);
  return [...newer, ...(parent < 0 ? [] : known.slice(parent))].slice(0, MAX_BLOCKS);
}

/**
 * Counts transactions per interval, using a round interval length, from the oldest block to the newest.
 * @param {BlockLine[]} blocks the newest first; at least one
 * @returns {{step: number, starts: number[], counts: (number | null)[]}} in milliseconds; null before the oldest block
 */
export function transactionsPerPeriod(blocks) {
  const times = blocks.map(({ time }) => Date.parse(time));
  const [newest, oldest] = [times[0], times[times.length - 1]];
  const shortest = (newest - oldest) / (MAX_COLUMNS - 1);
  const step = STEPS.find((length) => length >= shortest) ?? Math.ceil(shortest / DAY) * DAY;
  const offset = step < HOUR ? 0 : new Date(newest).getTimezoneOffset() * MINUTE; // days start at local midnight
  const periodOf = (/** @type {number} */ time) => Math.floor((time - offset) / step);
  const first = Math.min(periodOf(oldest), periodOf(newest) - MIN_COLUMNS + 1);
  const counts = new Array(periodOf(newest) - first + 1).fill(0).fill(null, 0, periodOf(oldest) - first);
  for (const [index, { transactionCount }] of blocks.entries()) {
    counts[periodOf(times[index]) - first] += transactionCount;
  }
  return { step, starts: counts.map((_, period) => (first + period) * step + offset), counts };
}

/**
 * @param {string[]} cumulative the node's counts up to each of its bounds, and then of all
 * @returns {number[]} the count between each of FINALITY_BOUNDS_MILLIS and the one before, and then of the rest
 */
export function finalityCounts(cumulative) {
  const places = [...FINALITY_BOUNDS_MILLIS.map((bound) => BOUNDS_MILLIS.indexOf(bound)), BOUNDS_MILLIS.length];
  const upTo = places.map((place) => Number(cumulative[place]));
  return upTo.map((count, index) => count - (upTo[index - 1] ?? 0));
}
