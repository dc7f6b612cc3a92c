// Requests carry access tokens and personal data, so they leave the machine only over TLS.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '#gateway/tallystick.js';

test('a gateway on another machine gets no request over plain HTTP', async (context) => {
  const fetch = context.mock.method(globalThis, 'fetch', async () => new Response('', { status: 404 }));

  for (const host of ['ledger.example', '192.0.2.1:8640', 'localhost.example']) {
    await assert.rejects(connect(`http://${host}`), { reason: 'MALFORMED', message: /use https:/ });
  }
  assert.equal(fetch.mock.callCount(), 0);

  await assert.rejects(connect('https://ledger.example'), { status: 404 });
});
