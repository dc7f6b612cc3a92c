/** @import { Pay } from '../../main/resources/org/tallystick/examples/municipality/pages/till/types.js' */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Outbox } from '../../main/resources/org/tallystick/examples/municipality/pages/till/outbox.js';
import { memoryStorage, passOf } from './till-fixtures.mjs';

const SOLD_AT = '2027-03-05T10:00:00.000Z';
const PAID = { status: 'booked', booking: 'PAID' };
const UNREACHABLE = { reason: 'UNREACHABLE' };

/** A ledger that notes each call, and books it unless it has a `problem`. */
class FakeLedger {
  /** @type {Pay[]} */
  calls = [];

  /** @type {object | undefined} */
  problem;

  /** @param {Pay} call */
  pay = async (call) => {
    this.calls.push(call);
    if (this.problem) {
      throw this.problem;
    }
    return /** @type {const} */ ('PAID');
  };
}

function newTill() {
  const storage = memoryStorage();
  const ledger = new FakeLedger();
  return { storage, ledger, outbox: new Outbox(storage, 'shop sale ', ledger.pay) };
}

/**
 * @param {Outbox} outbox
 * @param {string} card
 */
function sell(outbox, card, soldAt = SOLD_AT) {
  const pass = passOf(card);
  const call = { pass, product: { name: 'CLOTHES' }, amount: pass.statement.amount, soldAt };
  return outbox.add({ call, at: soldAt, title: 'Kids', cents: 5_000 });
}

/**
 * @param {string} reason
 * @param {object} [value]
 */
function revert(reason, value = {}) {
  return { reason, revert: { name: reason, value } };
}

/** @param {Outbox} outbox */
function cardsIn(outbox) {
  return outbox.sales().map((sale) => sale.call.pass.signer);
}

test('a saved sale survives a closed page, and is then sent as it was', async () => {
  const { storage, ledger, outbox } = newTill();
  const sale = sell(outbox, 'anna');
  assert.equal(ledger.calls.length, 0);

  await new Outbox(storage, 'shop sale ', ledger.pay).sendWaiting();

  assert.deepEqual(ledger.calls, [sale.call]);
});

test('a paid sale leaves the outbox', async () => {
  const { outbox } = newTill();

  assert.deepEqual(await outbox.send(sell(outbox, 'anna')), PAID);
  assert.deepEqual(outbox.sales(), []);
});

for (const problem of [UNREACHABLE, { reason: 'INDETERMINATE' }, { reason: 'QUOTA_EXCEEDED' }, new TypeError('bug')]) {
  test(`after ${'reason' in problem ? problem.reason : problem.name} a sale waits, and is sent again`, async () => {
    const { ledger, outbox } = newTill();
    ledger.problem = problem;
    assert.deepEqual(await outbox.send(sell(outbox, 'anna')), { status: 'unknown' });
    assert.deepEqual(cardsIn(outbox), ['anna']);

    ledger.problem = undefined;
    assert.equal(await outbox.sendWaiting(), 1);
    assert.deepEqual(outbox.sales(), []);
  });
}

test('a booking with the time of the sale is that sale, whose answer was lost', async () => {
  const { ledger, outbox } = newTill();
  ledger.problem = revert('AlreadyBooked', { at: '2027-03-05T10:00:00Z', booking: 'PAID' });

  assert.deepEqual(await outbox.send(sell(outbox, 'anna')), PAID);
  assert.deepEqual(outbox.sales(), []);
});

test('the booking of an exact pass is that sale, and may be held', async () => {
  const { ledger, outbox } = newTill();
  ledger.problem = revert('AlreadyBooked', { at: '2027-03-05T10:00:02Z', booking: 'HELD' });
  const sale = sell(outbox, 'anna');
  delete sale.call.soldAt;

  assert.deepEqual(await outbox.send(sale), { status: 'booked', booking: 'HELD' });
});

const BOOKED_ELSEWHERE = revert('AlreadyBooked', { at: '2027-03-05T10:00:00.001Z' });

for (const problem of [
  BOOKED_ELSEWHERE,
  revert('NotEnoughLeft'),
  { reason: 'NOT_ADMITTED' },
  { reason: 'MALFORMED' },
]) {
  test(`after ${problem.reason} a sale stays with that reason, and only a person sends it again`, async () => {
    const { ledger, outbox } = newTill();
    ledger.problem = problem;
    assert.deepEqual(await outbox.send(sell(outbox, 'anna')), { status: 'refused', problem });
    const [refused] = outbox.sales();
    assert.equal(refused.reason, problem.reason);

    ledger.problem = undefined;
    assert.equal(await outbox.sendWaiting(), 0);
    assert.deepEqual(await outbox.send(refused), PAID);
    assert.deepEqual(outbox.sales(), []);
  });
}

test('a sale that is in flight is not sent a second time', async () => {
  const { ledger, outbox } = newTill();
  const sale = sell(outbox, 'anna');

  const outcomes = await Promise.all([outbox.send(sale), outbox.send(sale), outbox.sendWaiting()]);

  assert.deepEqual(outcomes, [PAID, PAID, 0]);
  assert.equal(ledger.calls.length, 1);
});

test('the ten oldest sales are sent first', async () => {
  const { outbox } = newTill();
  for (let day = 21; day >= 10; day--) {
    sell(outbox, `card of day ${day}`, `2027-03-${day}T10:00:00.000Z`);
  }

  assert.equal(await outbox.sendWaiting(), 10);
  assert.deepEqual(cardsIn(outbox), ['card of day 20', 'card of day 21']);
});

test('two shops in one browser do not see the sales of each other', () => {
  const { storage, ledger, outbox } = newTill();
  const other = new Outbox(storage, 'pool sale ', ledger.pay);
  sell(outbox, 'anna');
  sell(other, 'bram');

  assert.deepEqual(cardsIn(outbox), ['anna']);
  assert.deepEqual(cardsIn(other), ['bram']);
});
