// Records in proofs are read with the schema of their own version, and only with a proven one.
import assert from 'node:assert/strict';
import test from 'node:test';
import { decodeRecord, provenSchema, revertMessage } from '#gateway/js/client/records.js';
import { encode, toHex } from '#gateway/tallystick.js';

/** @import { Schema } from '#gateway/tallystick.js' */

/** @type {Schema} */
const SECOND = {
  contract: 'till',
  version: 2,
  calls: [],
  queries: [],
  events: [],
  reasons: [],
  tables: [],
  types: {},
  labels: {},
};
const FIRST = { ...SECOND, version: 1, events: ['Paid'], types: { Paid: [{ name: 'cents', type: 'int' }] } };
const PAID = { contract: 'till', name: 'Paid', data: encode(FIRST, { type: 'Paid' }, { cents: 30_000 }) };

/**
 * @param {string} space
 * @param {string} key
 */
function proofOf(space, key) {
  return { values: [{ space, key: Buffer.from(key).toString('hex'), value: Buffer.from(JSON.stringify(FIRST)) }] };
}

test('an event that the active version has dropped is read with the schema of its block', async () => {
  const active = async () => SECOND;

  assert.deepEqual((await decodeRecord(PAID, [active, async () => FIRST])).value, { cents: 30_000 });
  assert.equal((await decodeRecord(PAID, [active, async () => undefined])).encoded, toHex(PAID.data));
  await decodeRecord(PAID, [async () => FIRST, () => assert.fail('a proof that is not needed')]);
});

test("only the ledger's own key of that contract proves a schema", () => {
  assert.deepEqual(provenSchema(proofOf('', 'v\0\0\0\x01till'), 'till'), FIRST);
  assert.equal(provenSchema(proofOf('notes', 'v\0\0\0\x01till'), 'till'), undefined);
  assert.equal(provenSchema(proofOf('', 'v\0\0\0\x01other-till'), 'till'), undefined);
  assert.equal(provenSchema(proofOf('', 'v\0\0\0\x01till2'), 'till'), undefined);
});

test('the message of a revert is read from its values, and made safe to print', async () => {
  const data = Uint8Array.of(0xff, ...new TextEncoder().encode('é\n'));
  const revert = await decodeRecord({ contract: 'till', name: 'NO_TILL', data }, [async () => FIRST]);

  assert.equal(revertMessage(revert), 'é\\u000a');
  for (const encoded of ['', '00', 'ffff']) {
    assert.equal(revertMessage({ ...revert, encoded }), undefined);
  }
});
