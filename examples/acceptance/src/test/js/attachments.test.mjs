// A call with personal data, through nginx as the project sets it up.
import assert from 'node:assert/strict';
import test from 'node:test';
import { setting } from './support.mjs';
import { Key, connect } from './tallystick.js';

test('a personal record with a file of 6 MiB goes beside the ledger, and can be corrected', async () => {
  const client = await connect(setting('SHIPPED'), { key: await Key.generate() });
  const bill = { name: 'Zoë "Z"\n\u202e', scan: new Uint8Array(6 << 20).fill(7) };
  const { receipt } = await client.call('grants', 'Prove', { bill });
  assert.ok(!JSON.stringify(receipt).includes('Zoë'));

  const path = `/v1/attachments/${receipt.result}`;
  assert.equal(JSON.parse((await client.get(path)).fields[0].json), bill.name);
  assert.ok((await client.bytes(`${path}/scan?piece=5`)).every((byte) => byte === 7));

  const terms = { _replacing: receipt.result, _keptFor: 'Town hall', _about: client.account };
  await client.callAll([
    { contract: 'grants', name: 'Prove', value: { bill: { name: 'Zoe', scan: new Blob([]), ...terms } } },
  ]);
  assert.ok((await client.get(path)).entry.replacedBy);
});
