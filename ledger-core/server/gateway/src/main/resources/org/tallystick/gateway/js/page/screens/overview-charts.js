// The overview's activity and finality latency charts.
import { live } from '../actions.js';
import { DAY, FINALITY_BOUNDS_MILLIS, finalityCounts, joinBlocks, transactionsPerPeriod } from '../activity.js';
import { barChart } from '../charts.js';
import { card, el } from '../elements.js';
import { LOCALE, duration, number } from '../formats.js';
import { session } from '../session.js';
import { phrase, t } from '../texts.js';

/** @import { BlockLine } from '../activity.js' */

const MAX_BLOCKS_PER_REQUEST = 100;

/** Another block can arrive between the status request and the blocks request. */
const SPARE_BLOCKS = 5;

const MINUTE = 60_000;

/** @type {BlockLine[]} the newest first; it grows while the page is open */
let blocks = [];

async function readNewBlocks() {
  const { height, hash } = session.status.head;
  if (!blocks.some((block) => block.hash === hash)) {
    const missing = Number(height) - Number(blocks[0]?.height ?? -Infinity);
    const limit = missing > 0 ? Math.min(missing + SPARE_BLOCKS, MAX_BLOCKS_PER_REQUEST) : MAX_BLOCKS_PER_REQUEST;
    blocks = joinBlocks((await session.client.get('/v1/blocks', { limit })).blocks, blocks);
  }
  return blocks.filter((block) => block.height !== '0'); // the genesis can be much older than the first use
}

/**
 * @param {number} step the length of a period
 * @param {number} periods their number
 */
function periodFormat(step, periods) {
  if (step >= DAY) {
    return new Intl.DateTimeFormat(LOCALE, { day: 'numeric', month: 'short' });
  }
  const weekday = step * periods > DAY ? 'short' : undefined;
  const second = step < MINUTE ? '2-digit' : undefined;
  return new Intl.DateTimeFormat(LOCALE, { weekday, hour: '2-digit', minute: '2-digit', second });
}

async function activityChart() {
  const recent = await readNewBlocks();
  const total = recent.reduce((sum, block) => sum + block.transactionCount, 0);
  if (total === 0) {
    return el('p.soft', t('activity.none'));
  }
  const { step, starts, counts } = transactionsPerPeriod(recent);
  const format = periodFormat(step, starts.length);
  const values = { count: number(total), first: number(recent[recent.length - 1].height), period: duration(step) };
  return barChart({
    title: t('activity.title'),
    axis: t('common.time'),
    labels: starts.map((start) => format.format(start)),
    series: [{ name: t('blocks.transactions'), values: counts }],
    summary: phrase('activity.summary', values).join(''),
  });
}

async function finalityChart() {
  const { counts, millis: sum } = session.status.finality;
  const total = Number(counts.at(-1));
  if (total === 0) {
    return el('p.soft', t('finality.none'));
  }
  const shortTime = (/** @type {number} */ millis) =>
    millis < 1_000
      ? `${Math.round(millis)}\u00a0ms`
      : `${(Math.round(millis / 100) / 10).toLocaleString(LOCALE)}\u00a0s`;
  const bounds = FINALITY_BOUNDS_MILLIS.map(shortTime);
  const values = { count: number(total), mean: shortTime(Number(sum) / total) };
  return barChart({
    title: t('finality.title'),
    axis: t('finality.title'),
    labels: [...bounds.map((bound) => `≤${bound}`), `>${bounds.at(-1)}`],
    series: [{ name: t('blocks.transactions'), values: finalityCounts(counts) }],
    summary: phrase('finality.summary', values).join(''),
  });
}

export async function overviewCharts() {
  const activity = card(t('activity.title'), await live(activityChart));
  return el('div.halves', activity, card(t('finality.title'), await live(finalityChart)));
}
