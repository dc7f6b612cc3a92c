import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Connection } from '#gateway/js/client/connection.js';
import { Key } from '#gateway/js/client/keys.js';

test('a token for a local gateway is bound to its instance, and replaced after a restart', async (context) => {
  const origin = 'http://localhost:1';
  const key = await Key.generate();
  const caller = { origin, url: origin, chainId: '11'.repeat(32), keys: [key], account: key.account, now: () => 0 };
  let instanceId = 'aa'.repeat(16);
  /** @type {Map<string | null, string>} the instance that first saw each token */
  const seen = new Map();
  context.mock.method(globalThis, 'fetch', async (/** @type {string} */ _, /** @type {RequestInit} */ options) => {
    const token = new Headers(options.headers).get('authorization');
    seen.set(token, seen.get(token) ?? instanceId);
    const status = seen.get(token) === instanceId ? 200 : 401;
    return Response.json({}, { status, headers: { 'ledger-instance': instanceId } });
  });
  const connection = new Connection(caller);
  await connection.json('/v1/status');

  instanceId = 'bb'.repeat(16);

  await connection.json('/v1/status');
  assert.equal(seen.size, 3, 'the request for the id, and two tokens');
});
