import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  recallFamilies,
  rememberFamilies,
  visitOutbox,
} from '../../main/resources/org/tallystick/examples/municipality/pages/care/carer-store.js';
import {
  consentFields,
  wordHash,
} from '../../main/resources/org/tallystick/examples/municipality/pages/care/hashes.js';
import { memoryStorage } from './till-fixtures.mjs';

const ONE = '11'.repeat(32);
const TWO = '22'.repeat(32);
const DAY = 86_400_000;
const VISIT = { id: ONE, start: '2027-03-01T07:00:00Z', quarters: 16 };

/** @type {any} */
const CARE = {
  id: 'case',
  onLedger: TWO,
  name: 'Noor Achterberg',
  address: { street: 'Ooievaarslaan' },
  due: '2027-03-01',
  hours: { left: 180 },
  visits: [{ line: { ...VISIT, visit: ONE, answer: 'OPEN' } }],
};

test('a mother and a midwife sign the hashes that CareCaseTest expects', async () => {
  /** @type {any} */
  const view = {
    care: CARE,
    supplier: 'wieg',
    insurer: { id: 'insurer' },
    insured: 'ZE70410000',
    salt: ONE,
    secret: TWO,
  };
  const yes = await consentFields(view, [{ line: ONE, isAccepted: true }], 'insurer');
  const no = await consentFields(view, [{ line: ONE, isAccepted: false }], 'insurer');

  assert.equal(yes.log, 'e872c4684658b6f7e45ec442f94b7071bf0e3aa8607e06aacfbf00b9d5bf07d1');
  assert.notEqual(no.log, yes.log);
  assert.equal(await wordHash(ONE, TWO, 12), '8c119e42f968dd05a83547543af86fd935cf892186b41b2b7e219ef90a97b2e5');
});

test('the phone keeps initials and hours, and no name, address or visit', () => {
  const storage = memoryStorage();
  rememberFamilies(storage, 'families', 'karin', [CARE], 0);

  assert.deepEqual(recallFamilies(storage, 'families', 'karin', DAY), [{ id: 'case', label: 'N.A.', left: 180 }]);
  assert.doesNotMatch(storage.getItem('families') ?? '', /Noor|Ooievaar|2027/);
});

test('the families are deleted after three days, after signing out, and for another person', () => {
  /** @type {[string | undefined, number][]} */
  const readers = [
    ['karin', 3 * DAY],
    [undefined, 0],
    ['khadija', 0],
  ];
  for (const [person, now] of readers) {
    const storage = memoryStorage();
    rememberFamilies(storage, 'families', 'karin', [CARE], 0);

    assert.deepEqual(recallFamilies(storage, 'families', person, now), []);
    assert.ok(!storage.getItem('families'));
  }
});

test('a visit waits through a lost connection and an ended sign-in, and then goes under the same id', async () => {
  const problems = [{ reason: 'UNREACHABLE' }, { reason: 'OutcomeUnknown' }, { reason: 'NotAllowed', status: 422 }];
  /** @type {string[]} */
  const sent = [];
  const outbox = visitOutbox(memoryStorage(), 'karin ', async ({ visit }) => {
    sent.push(visit.id);
    return problems.length > 0 ? Promise.reject(problems.shift()) : undefined;
  });
  outbox.save('first', { family: 'case', visit: VISIT });
  for (let attempt = 0; attempt < 5; attempt++) {
    await outbox.sendWaiting();
  }

  assert.deepEqual(sent, [ONE, ONE, ONE, ONE]);
  assert.deepEqual(outbox.entries(), []);
});

test('a rejected visit stays with its reason, and holds up no other', async () => {
  const rejection = { reason: 'TwoCarers', status: 422 };
  const outbox = visitOutbox(
    memoryStorage(),
    'karin ',
    async ({ visit }) => visit.id === ONE && Promise.reject(rejection),
  );
  outbox.save('first', { family: 'case', visit: VISIT });
  outbox.save('second', { family: 'case', visit: { ...VISIT, id: TWO } });
  await outbox.sendWaiting();

  assert.deepEqual(
    outbox.entries().map(({ reason }) => reason),
    ['TwoCarers'],
  );
  assert.equal(await outbox.sendWaiting(), 0);
});
