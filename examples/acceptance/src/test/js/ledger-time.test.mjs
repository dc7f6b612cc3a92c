// The client against a real node whose latest block is dated a month ahead. ClientsIT runs this.
import assert from 'node:assert/strict';
import test from 'node:test';
import { give, setting } from './support.mjs';
import { Key, connect } from './tallystick.js';

const GATEWAY = setting('GATEWAY');
const MONTH_MILLIS = 30 * 86_400_000;
const key = await Key.fromSeed(new Uint8Array(32).fill(0x01)); // of the municipality

for (const takesGatewayTime of [false, true]) {
  test(`concurrent calls succeed, with takesGatewayTime ${takesGatewayTime}`, async () => {
    const client = await connect(GATEWAY, { key, takesGatewayTime });
    const results = await Promise.all([1, 2, 3].map((order) => give(client, order)));
    assert.deepEqual(new Set(results.map(({ status }) => status)), new Set(['SUCCEEDED']));
    const { head } = await client.get('/v1/status');
    assert.ok(Date.parse(head.timestamp) > Date.now() + MONTH_MILLIS / 2);
  });
}

test('the public time is the one for access tokens', async () => {
  const { time } = await (await fetch(new URL('/health/ready', GATEWAY))).json();
  assert.ok(Date.parse(time) <= Date.now());
});

test('a time without a proof does not count', async (context) => {
  const client = await connect(GATEWAY, { key });
  const honestFetch = fetch;
  context.mock.method(globalThis, 'fetch', (/** @type {string} */ url, /** @type {RequestInit} */ options) =>
    url.includes('/proofs/epochs') ? Promise.resolve(new Response('no proof')) : honestFetch(url, options),
  );
  await assert.rejects(give(client, 4), { reason: 'EXPIRED', outcome: 'rejected' });
});

test('a token from before the correction of the own clock is replaced', async () => {
  let ahead = 0;
  const client = await connect(GATEWAY, { key, now: () => Date.now() + ahead });
  ahead = MONTH_MILLIS;
  await assert.rejects(client.health(), { reason: 'VALID_TOO_LONG' });
  ahead = 0;
  assert.equal((await client.health()).state, 'RUNNING');
});
