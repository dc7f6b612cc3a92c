// The hashes of orders are those of Java, and an approver is shown exactly the bytes that are hashed.
import assert from 'node:assert/strict';
import test from 'node:test';
import { readSteps } from '#gateway/js/client/orders.js';
import { decodeParts } from '#gateway/js/client/records.js';
import { encodeCall, hashOfSteps, officeAccount, toHex } from '#gateway/tallystick.js';
import { ORDER_VECTORS, builtInSchema, hashOfBytes } from './vectors.mjs';

const MALFORMED = { reason: 'MALFORMED' };
const TOKEN = builtInSchema('token-1.json');
const ISSUE = { contract: 'token', name: 'Issue', value: { symbol: 'EUR', to: hashOfBytes('22'), amount: '100' } };
const PART = { contract: 'token', call: toHex(encodeCall(TOKEN, ISSUE.name, ISSUE.value)) };

async function tokenSchema() {
  return TOKEN;
}

test('the hash of steps and the account of an office are those of Java', async () => {
  const first = [
    { contract: 'till', call: '0102' },
    { contract: 'token', call: '' },
  ];
  const steps = [{ calls: first }, { calls: [{ contract: 'till', call: '03' }] }];

  assert.equal(await hashOfSteps(steps), ORDER_VECTORS.steps);
  assert.equal(await officeAccount({ role: 'officer', scope: 'delft', approverRole: 'manager' }), ORDER_VECTORS.office);
  assert.equal(
    await officeAccount({ role: 'a', scope: '' }),
    await officeAccount({ role: 'a', scope: '', approverRole: 'a' }),
  );
});

test('steps are decoded and hashed as they were given, whatever becomes of them meanwhile', async () => {
  const steps = [{ calls: [{ ...PART }] }];

  const reading = readSteps(steps, tokenSchema);
  steps[0].calls[0].call = '00';

  assert.deepEqual(await reading, { hash: await hashOfSteps([{ calls: [PART] }]), steps: [[ISSUE]] });
});

test('an order with a call that cannot be shown is not read at all', async () => {
  const trailing = { ...PART, call: `${PART.call}00` };

  await assert.rejects(readSteps([{ calls: [PART, trailing] }], tokenSchema), MALFORMED);
  await assert.rejects(hashOfSteps([]), MALFORMED);
  await assert.rejects(hashOfSteps([{ calls: [] }]), MALFORMED);
});

test('only a step that has taken effect has parts', async () => {
  const run = { contract: 'approvals', name: 'Run', value: { step: { calls: [PART] } } };

  assert.deepEqual(await decodeParts(run, [tokenSchema], [{ contract: 'approvals', name: 'StepDone' }]), [
    { call: ISSUE },
  ]);
  assert.equal(await decodeParts(run, [tokenSchema], [{ contract: 'approvals', name: 'StepFailed' }]), undefined);
  assert.equal(await decodeParts(run, [tokenSchema], [{ contract: 'till', name: 'StepDone' }]), undefined);
});
