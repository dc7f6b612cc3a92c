// The data of the overview's activity chart.
import assert from 'node:assert/strict';
import test from 'node:test';
import { transactionsPerPeriod, updateBlocks } from '#gateway/js/page/activity.js';

/** @import { BlockLine } from '#gateway/js/page/activity.js' */

/**
 * @param {number} height
 * @param {number} millis its time
 * @returns {BlockLine} with one transaction, unless it is the genesis
 */
function block(height, millis, branch = 'a') {
  const [hash, parent] = [branch + height, branch + (height - 1)];
  const time = new Date(millis).toISOString();
  return { height: String(height), hash, parent, time, transactionCount: Math.min(height, 1) };
}

/** A node with blocks at a fixed interval, which records the requests that it gets. */
class FakeNode {
  /** @type {{before: number, limit: number}[]} */
  requests = [];
  oldestKept = 0;
  branch = 'a';

  /** @param {number} interval in milliseconds */
  constructor(interval) {
    this.interval = interval;
  }

  /**
   * @param {BlockLine[]} known
   * @param {number} head
   */
  update(known, head) {
    this.requests = [];
    const at = (/** @type {number} */ height) => block(height, height * this.interval, this.branch);
    return updateBlocks(known, at(head), async (request) => {
      this.requests.push(request);
      const heights = Array.from({ length: request.limit }, (_, index) => request.before - 1 - index);
      return heights.filter((height) => height >= this.oldestKept).map(at);
    });
  }
}

/**
 * @param {BlockLine[]} blocks
 * @returns {number[]} the newest and the oldest height, after checking that none is missing between them
 */
function rangeOf(blocks) {
  assert.ok(blocks.slice(1).every(({ hash }, index) => hash === blocks[index].parent));
  return [Number(blocks[0].height), Number(blocks.at(-1)?.height)];
}

test('a second without blocks is zero only if the blocks around it are known', () => {
  const { counts, firstHeight } = transactionsPerPeriod([block(9, 103_000), block(8, 101_500), block(7, 100_900)]);

  assert.deepEqual(counts, [...new Array(17).fill(null), 1, 0, 1]); // block 6 may be in the second of block 7
  assert.equal(firstHeight, '8');
});

test('the seconds between the genesis and the first block are zero, and earlier ones have no data', () => {
  const { counts } = transactionsPerPeriod([block(1, 103_000), block(0, 101_000)]);

  assert.deepEqual(counts, [...new Array(17).fill(null), 0, 0, 1]);
});

test('an old genesis does not stretch the chart', () => {
  const { step, counts } = transactionsPerPeriod([block(1, 1e12), block(0, 0)]);

  assert.deepEqual([step, counts], [1_000, [...new Array(19).fill(0), 1]]);
});

test('every transaction of a whole chain is counted in one of at most 30 periods, however long they span', () => {
  for (const minutes of [[7], [30, 2, 1], [1_000_000, 500, 1]]) {
    const { counts } = transactionsPerPeriod(minutes.map((at, index) => block(minutes.length - index, at * 60_000)));
    assert.ok(counts.length <= 30);
    assert.equal(
      counts.reduce((sum, count) => Number(sum) + Number(count)),
      minutes.length,
    );
  }
});

test('a busy chain is backfilled, a few requests at a time, until the chart has no gap', async () => {
  const node = new FakeNode(40);

  const first = await node.update([], 10_000);
  assert.equal(node.requests.length, 3);
  assert.ok(transactionsPerPeriod(first).counts.includes(null));

  const second = await node.update(first, 10_000);
  assert.deepEqual(rangeOf(second), [10_000, 9_401]);
  assert.deepEqual(new Set(transactionsPerPeriod(second).counts.slice(0, -1)), new Set([25]));

  await node.update(second, 10_000);
  assert.deepEqual(node.requests, []);
});

test('blocks that arrived since the last update are read once, even if they fill several pages', async () => {
  const node = new FakeNode(1_000);

  const blocks = await node.update(await node.update([], 500), 650);

  assert.deepEqual(rangeOf(blocks), [650, 401]);
  assert.deepEqual(
    node.requests.map(({ limit }) => limit),
    [100, 50],
  );
});

test('known blocks are dropped if they are out of reach or on another branch', async () => {
  const node = new FakeNode(1_000);
  const known = await node.update([], 500);

  assert.deepEqual(rangeOf(await node.update(known, 5_000)), [5_000, 4_701]);
  node.branch = 'b';
  assert.ok((await node.update(known, 501)).every(({ hash }) => hash.startsWith('b')));
});

test('the backfill ends at pruned blocks, at the genesis, and at 2,000 blocks', async () => {
  const node = new FakeNode(1);
  assert.deepEqual(rangeOf(await node.update([], 5)), [5, 0]);
  assert.equal(node.requests.length, 1);

  /** @type {BlockLine[]} */
  let blocks = [];
  for (let update = 0; update < 8; update++) {
    blocks = await node.update(blocks, 9_000);
  }
  assert.deepEqual([blocks.length, node.requests], [2_000, []]);

  node.oldestKept = 8_950;
  assert.deepEqual(rangeOf(await node.update([], 9_000)), [9_000, 8_950]);
});
