// Computes the data of the overview's charts. Does not use the DOM.

/** @typedef {{height: string, hash: string, parent: string, time: string, transactionCount: number}} BlockLine */

const MIN_COLUMNS = 20;
const MAX_COLUMNS = 30;
const MAX_BLOCKS = 2_000;
const PAGE_SIZE = 100;

/** Per update; the next one continues the backfill. */
const MAX_REQUESTS = 3;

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
 * Extends the known blocks up to the head, and backfills older ones until they fill the chart. The result is one chain
 * without holes, so known blocks that it does not reach within a few requests are dropped.
 * @param {BlockLine[]} known the newest first, as the result is
 * @param {{height: string, hash: string}} head
 * @param {(parameters: {before: number, limit: number}) => Promise<BlockLine[]>} readPage of the blocks below a height
 * @returns {Promise<BlockLine[]>}
 */
export async function updateBlocks(known, head, readPage) {
  /** @type {(hash: string) => BlockLine[]} */
  const knownFrom = (hash) => {
    const index = known.findIndex((block) => block.hash === hash);
    return index < 0 ? [] : known.slice(index);
  };
  const newestKnown = Number(known[0]?.height ?? Infinity);
  let blocks = knownFrom(head.hash);
  for (let request = 0; request < MAX_REQUESTS && blocks.length < MAX_BLOCKS; request++) {
    const before = Number(blocks.at(-1)?.height ?? Number(head.height) + 1);
    const unseen = before - 1 - newestKnown;
    if (before === 0 || (unseen <= 0 && fillsChart(blocks))) {
      break;
    }
    const page = await readPage({ before, limit: unseen > 0 ? Math.min(unseen, PAGE_SIZE) : PAGE_SIZE });
    const linked = linkedPrefix(page, blocks.at(-1)?.parent ?? head.hash);
    if (linked.length === 0) {
      // The node has pruned these blocks, or its chain has changed.
      break;
    }
    blocks = [...blocks, ...linked, ...knownFrom(linked[linked.length - 1].parent)];
  }
  return blocks.slice(0, MAX_BLOCKS);
}

/**
 * @param {BlockLine[]} page the newest first
 * @param {string} hash of the block with which it must start
 */
function linkedPrefix(page, hash) {
  const end = page.findIndex((block, index) => block.hash !== (page[index - 1]?.parent ?? hash));
  return end < 0 ? page : page.slice(0, end);
}

/** @param {BlockLine[]} blocks the newest first */
function fillsChart(blocks) {
  const span = blocks.length > 0 ? Date.parse(blocks[0].time) - Date.parse(blocks[blocks.length - 1].time) : 0;
  return span >= MIN_COLUMNS * SECOND;
}

/**
 * Counts transactions per interval, using a round interval length, from the oldest block to the newest. An interval has
 * a count only if all of its blocks are known.
 * @param {BlockLine[]} chain the newest first and without holes; at least one block above the genesis
 * @returns {{step: number, starts: number[], counts: (number | null)[], firstHeight?: string}} times in milliseconds;
 *   null for an interval without data; `firstHeight` is that of the oldest block that is counted
 */
export function transactionsPerPeriod(chain) {
  // The genesis can be much older than the first use.
  const blocks = chain.filter(({ height }) => height !== '0');
  const times = blocks.map(({ time }) => Date.parse(time));
  const [newest, oldest] = [times[0], times[times.length - 1]];
  const shortest = (newest - oldest) / (MAX_COLUMNS - 1);
  const step = STEPS.find((length) => length >= shortest) ?? Math.ceil(shortest / DAY) * DAY;
  // Days start at local midnight.
  const offset = step < HOUR ? 0 : new Date(newest).getTimezoneOffset() * MINUTE;
  const periodOf = (/** @type {number} */ time) => Math.floor((time - offset) / step);

  const end = chain[chain.length - 1];
  // Some of them may be in the same interval.
  const hasOlderBlocks = Number(end.height) > 1;
  const firstKnown = periodOf(Date.parse(end.time)) + (hasOlderBlocks ? 1 : 0);
  const firstWithBlocks = Math.max(firstKnown, periodOf(oldest));
  const first = step === SECOND ? Math.min(firstWithBlocks, periodOf(newest) - MIN_COLUMNS + 1) : firstWithBlocks;
  const periods = Array.from({ length: periodOf(newest) - first + 1 }, (_, column) => first + column);
  /** @type {(number | null)[]} */
  const counts = periods.map((period) => (period < firstKnown ? null : 0));
  const counted = blocks.filter((_, index) => periodOf(times[index]) >= firstKnown);
  for (const [index, { transactionCount }] of counted.entries()) {
    const column = periodOf(times[index]) - first;
    counts[column] = Number(counts[column]) + transactionCount;
  }
  return { step, starts: periods.map((period) => period * step + offset), counts, firstHeight: counted.at(-1)?.height };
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
