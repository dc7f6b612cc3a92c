import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { hashOfSteps } from '#gateway/tallystick.js';
import { isWaitingOrder, write } from '#kit/operations.js';
import { isChangeOf, withoutBookkeeping } from '#kit/oversight/calls.js';
import { SERVER_TIME, fakeClient } from './fake-client.mjs';

const ORDER = 'aa'.repeat(32);
const STEPS = ['01', '02'].map((call) => ({ calls: [{ contract: 'token', call }] }));
const HASH = await hashOfSteps(STEPS);

/** A server that responds to a write with a draft, and returns its steps one at a time. */
function drafting(steps = STEPS, changes = {}) {
  const summary = { order: ORDER, state: 'DRAFT', office: { scope: 'Assen' }, kind: 'pay', hash: HASH, steps: 2 };
  return fakeClient({
    Close: () => ({ total: 5, order: { draftOrder: ORDER } }),
    ShowOrder: () => ({ summary: { ...summary, expiresAt: SERVER_TIME, ...changes }, number: '9007199254740993' }),
    OrderCalls: ({ from }) => ({ steps: steps.slice(from, from + 1) }),
    SubmitOrder: () => null,
  });
}

test('a draft in an answer is signed with its own number, and then waits', async () => {
  const client = await drafting();
  assert.ok(isWaitingOrder(await write('Close', {}, { client })));
  const { statement } = JSON.parse(client.sent.at(-1)?.fields.body).signed;
  assert.deepEqual([statement.hash, statement.steps, statement.number], [HASH, 2, '9007199254740993']);
});

test('nothing is signed for other calls, fewer calls, or the office of another organisation', async () => {
  const liars = [
    drafting(STEPS.toReversed()),
    drafting(STEPS.slice(0, 1)),
    drafting(STEPS, { office: { scope: 'Breda' } }),
  ];
  for (const client of await Promise.all(liars)) {
    await assert.rejects(write('Close', {}, { client }), { reason: 'OrderAltered' });
    assert.ok(client.sent.every(({ operation }) => operation !== 'SubmitOrder'));
  }
});

test('other answers are no orders', () => {
  assert.deepEqual([null, 7, 'text', [], { order: ORDER, note: null }].filter(isWaitingOrder), []);
});

const VERSION = { dossier: { id: ORDER }, number: 2 };
const ADOPT = { contract: 'dossiers', name: 'Adopt', value: { version: VERSION, commitment: '01' } };

test('only the bookkeeping of an adoption is folded away', () => {
  /** @param {string} commitment */
  const keep = (commitment) => ({ contract: 'attachments', name: 'KeepUntil', value: { commitment } });
  const lookAlike = { contract: 'token', name: 'WhileCurrent', value: {} };
  const step = [{ ...lookAlike, contract: 'dossiers' }, ADOPT, keep('01'), keep('02'), lookAlike];
  assert.deepEqual(withoutBookkeeping(step), [ADOPT, keep('02'), lookAlike]);
});

test('a change is shown only for the version that the call adopts', () => {
  /** @type {any[]} */
  const changes = [
    { dossier: ORDER, version: 2 },
    { dossier: ORDER, version: 1 },
    { dossier: HASH, version: 2 },
    undefined,
  ];
  assert.deepEqual(
    changes.map((change) => isChangeOf(change, ADOPT)),
    [true, false, false, false],
  );
});
