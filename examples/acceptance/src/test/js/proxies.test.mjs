// NginxIT runs this against the locations of its nginx.
import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { give, setting } from './support.mjs';
import { Key, connect } from './tallystick.js';

/** @import { Client } from './tallystick.js' */

const SHIPPED = setting('SHIPPED');
const CARELESS = setting('CARELESS');

/** @param {string} url */
async function clientAt(url) {
  return connect(url, { key: await Key.generate() });
}

/**
 * The position of the first block from a height on.
 * @param {Client} client
 * @param {string | number} from
 */
async function positionAt(client, from) {
  for await (const { position } of client.stream('blocks', { from })) {
    return position;
  }
}

/**
 * Follows the events of a client's calls, and makes each call once the event of the one before has come.
 * @param {Client} client
 * @param {number} order
 */
async function callAndFollow(client, order) {
  const { receipt } = await give(client, order, '0');
  const notes = [];
  for await (const { data } of client.stream('events', { contract: 'grants', from: receipt.height })) {
    if (data.sender !== client.account) {
      continue;
    }
    notes.push(data.value.note);
    if (notes.length === 3) {
      return notes;
    }
    await give(client, order, String(notes.length));
  }
}

function testWhatWorks() {
  const working = [SHIPPED, ...['defaults', 'unstripped/', 'buffering'].map((prefix) => `${CARELESS}/${prefix}`)];
  for (const [index, url] of working.entries()) {
    test(`calls, streams and proofs work at ${url}`, async () => {
      const client = await clientAt(url);
      assert.deepEqual(await callAndFollow(client, 100 + index), ['0', '1', '2']);
      assert.equal((await client.proveRow('grants', 'given', 100 + index)).value.note, '2');
    });
  }

  test('a stream that the proxy cuts when idle goes on where it was', async () => {
    const client = await clientAt(`${CARELESS}/impatient`);
    /** @type {Promise<unknown>[]} */
    const calls = [];
    /** @param {boolean} connected */
    const onConnection = (connected) => {
      if (!connected) {
        calls.push(client.call('api', 'Add', { number: 1, type: 'cut' }));
      }
    };
    for await (const { data } of client.stream('events', { contract: 'api', onConnection })) {
      assert.equal(data.value.type, 'cut');
      break;
    }
    await Promise.all(calls);
  });

  test('a client reads its own call although every second query reaches a node without it', async () => {
    const client = await clientAt(`${CARELESS}/mixed`);
    await give(client, 120, 'mine');
    for (let i = 0; i < 4; i++) {
      assert.equal((await client.query('grants', 'Find', { order: 120 })).note, 'mine');
    }
  });

  test('an aborted stream yields nothing more', async () => {
    const client = await clientAt(SHIPPED);
    const leaving = new AbortController();
    const heights = [];
    for await (const { data } of client.stream('blocks', { from: 0, signal: leaving.signal })) {
      heights.push(data.height);
      leaving.abort();
    }
    assert.deepEqual(heights, ['0']);
  });
}

function testWhatFails() {
  test("a proxy's own pages are errors with their status, and a rejection is not repeated", async () => {
    await assert.rejects(connect(`${CARELESS}/down`), { reason: 'UNREACHABLE', status: 502 });
    await assert.rejects(connect(`${CARELESS}/portal`), { reason: 'UNREACHABLE', status: 200 });
    await assert.rejects(connect(`${CARELESS}/moved`), { reason: 'PROXY_REJECTED', message: /redirect/ });
    await assert.rejects(connect(`${CARELESS}/nothing`), { reason: 'PROXY_REJECTED', status: 404 });
    const client = await clientAt(`${CARELESS}/small`);
    await assert.rejects(give(client, 110, 'x'.repeat(2_000)), { reason: 'PROXY_REJECTED', status: 413 });
    client.url = `${CARELESS}/portal`;
    await assert.rejects(client.bytes('/v1/proofs/blocks/1'), { reason: 'UNREACHABLE' });
  });

  test('a position is rejected by a node with another history or without its block', async () => {
    const [client, other] = await Promise.all([clientAt(SHIPPED), clientAt(`${CARELESS}/other`)]);
    await assert.rejects(other.stream('blocks', { from: await positionAt(client, 1) }).next(), {
      reason: 'LOST_HISTORY',
    });
    const from = await positionAt(client, (await give(client, 130)).receipt.height);
    await assert.rejects(other.stream('blocks', { from, patience: 100 }).next(), { reason: 'BEHIND' });
  });
}

describe('behind nginx', { concurrency: true }, () => {
  testWhatWorks();
  testWhatFails();
});
