import { GENESIS, KNOWLEDGE, NEWER_FILE, OLDER_FILE } from './check-fixtures.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { session } from '#gateway/js/page/session.js';
import { lineProver } from '../../main/resources/org/tallystick/examples/municipality/pages/audit/evidence.js';
import {
  readKnowledge,
  updateKnowledge,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/knowledge.js';

const RECOVERY = { id: 'ab'.repeat(32), height: '4', signers: ['North', 'South'], validators: ['Gouda'] };

/**
 * What the auditor reads about a grant whose proof leads over some recoveries.
 * @param {object[]} recoveries
 */
function evidenceOver(recoveries) {
  const scheme = { name: 'town/swimming/2027' };
  const time = '2027-03-01T10:00:00Z';
  const value = { scheme, right: 'child', before: { units: '0' }, granted: { units: '100' } };
  const events = [{ contract: 'entitlement', name: 'Granted', value }];
  const proof = { status: 'SUCCEEDED', height: '7', time, events, recoveries };
  Object.assign(session, { client: { proveTransaction: async () => proof } });
  /** @type {any} */
  const book = { scheme, price: 1, proof };
  /** @type {any} */
  const line = { transaction: 'aa', right: 'child', cents: 100, height: 7, at: time };
  return lineProver(book, 'GRANTED')(line, undefined);
}

test("the auditor's evidence names the recovery on which it rests", async () => {
  assert.match(await evidenceOver([RECOVERY]), /recovery of the ledger after block 4/);
  assert.doesNotMatch(await evidenceOver([]), /recovery/);
});

test("a checker's newer knowledge still rests on the recovery of the earlier one", async () => {
  const earlier = { ...(await readKnowledge(GENESIS, OLDER_FILE, { acceptOneSigner: true })), recoveries: [RECOVERY] };
  assert.deepEqual(KNOWLEDGE.recoveries, []);
  assert.deepEqual((await updateKnowledge(earlier, GENESIS, NEWER_FILE)).recoveries, [RECOVERY]);
});
