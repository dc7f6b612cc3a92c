import assert from 'node:assert/strict';
import { test } from 'node:test';
import en from '../../main/resources/org/tallystick/examples/municipality/pages/advice/en.js';
import {
  CONCERNS,
  EXAMPLES,
  NETWORK_QUESTIONS,
  QUESTIONS,
  besideTheChain,
  formatAnswers,
  isExposed,
  networkOf,
  parseAnswers,
  verdictOf,
} from '../../main/resources/org/tallystick/examples/municipality/pages/advice/rules.js';

/** @param {number} bits one for each question, the first in the lowest */
function answersOf(bits) {
  return Object.fromEntries(QUESTIONS.map((id, index) => [id, ((bits >> index) & 1) === 1]));
}

const ALL = Array.from({ length: 32 }, (_, bits) => answersOf(bits));

test('a database is enough for all 26 ways to say no twice or more', () => {
  const noes = (/** @type {object} */ answers) => Object.values(answers).filter((answer) => !answer).length;
  const database = ALL.filter((answers) => verdictOf(answers) === 'DATABASE');
  assert.equal(database.length, 26);
  assert.ok(database.every((answers) => noes(answers) >= 2));
});

test('where one party could run it, a ledger is never advised without the database beside it', () => {
  assert.ok(ALL.filter((answers) => !answers.owner).every((answers) => verdictOf(answers) !== 'LEDGER'));
  assert.equal(ALL.filter((answers) => verdictOf(answers) === 'LEDGER').length, 5);
});

test('an open question is not a no', () => {
  QUESTIONS.forEach((id) => assert.equal(verdictOf({ ...answersOf(31), [id]: undefined }), undefined));
  assert.equal(networkOf({ strangersWrite: false }), undefined);
  assert.equal(networkOf({ strangersVerify: true }), undefined);
});

test('the examples differ in the second question', () => {
  assert.deepEqual(Object.values(EXAMPLES).map(verdictOf), ['LEDGER_OR_DATABASE', 'LEDGER_OR_DATABASE', 'LEDGER']);
  Object.values(EXAMPLES).forEach((answers) => assert.equal(verdictOf({ ...answers, owner: true }), 'LEDGER'));
});

test('who writes and who verifies gives the kind of network', () => {
  assert.equal(networkOf({ strangersWrite: false, strangersVerify: false }), 'CLOSED');
  assert.equal(networkOf({ strangersWrite: false, strangersVerify: true }), 'HYBRID');
  assert.equal(networkOf({ strangersWrite: true, strangersVerify: false }), 'OPEN');
});

test('health is personal data, and third parties should not read about it', () => {
  assert.deepEqual(besideTheChain({ health: true, money: false }), ['persons', 'health']);
  assert.ok(isExposed({ health: true, strangersWrite: true }));
  assert.ok(!isExposed({ health: true, strangersWrite: false, strangersVerify: false }));
  assert.ok(!isExposed({ money: true, strangersWrite: true }));
});

test('an address carries the answers, and nothing else', () => {
  assert.deepEqual(parseAnswers(formatAnswers(EXAMPLES.zorglog)), EXAMPLES.zorglog);
  assert.deepEqual(parseAnswers({ parties: 'maybe', owner: 'no', other: 'yes' }), { owner: false });
});

test('every answer has its words', () => {
  const keys = [
    ...[...QUESTIONS, ...NETWORK_QUESTIONS].flatMap((id) => [`question.${id}`, `hint.${id}`]),
    ...QUESTIONS.flatMap((id) => [`topic.${id}`, `why.${id}-yes`, `why.${id}-no`, `instead.${id}`]),
    ...CONCERNS.flatMap((id) => [`concern.${id}`, `beside.${id}`]),
    ...Object.keys(EXAMPLES).flatMap((name) => QUESTIONS.map((id) => `example.${name}-${id}`)),
  ];
  assert.deepEqual(
    keys.filter((key) => !(key in en)),
    [],
  );
});
