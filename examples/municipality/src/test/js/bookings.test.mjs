import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  consentIn,
  countBookings,
} from '../../main/resources/org/tallystick/examples/municipality/pages/audit/bookings.js';

const BOOK = { scheme: { name: 'town/swimming/2027' }, price: 450 };
const OLD = { source: 'aa', number: '1' };
const NEW = { source: 'aa', number: '9007199254740993' };

/** @type {(name: string, value: object) => {contract: string, name: string, value: object}} */
const record = (name, value) => ({ contract: 'entitlement', name, value });

/** @param {number} units */
const uses = (units) => ({ measure: 'USES', units: String(units) });

/** Refunds three visits, of which two are not covered, and sells one, which covers one more. */
const BATCH = {
  call: { contract: 'batch', name: 'Batch' },
  parts: [
    { call: record('Refund', { payment: OLD, amount: uses(3) }) },
    { call: record('Pay', { pass: { signer: 'aa', statement: { number: NEW.number, amount: uses(2) } } }) },
  ],
  events: [
    record('Refunded', { payment: OLD, amount: uses(3), uncovered: '900' }),
    record('Booked', { payment: NEW, amount: uses(1), booking: 'PAID' }),
    record('Booked', { payment: OLD, amount: uses(1), booking: 'HELD' }),
    record('Credited', { payment: OLD, amount: '450' }),
    record('Granted', { scheme: BOOK.scheme, right: 'child', before: uses(10), granted: uses(8) }),
  ],
};

/** @type {(posting: any, payment: any, cents: number) => number} */
const count = (posting, payment, cents) => countBookings(BOOK, posting, { right: 'child', payment, cents }, BATCH);

test('each booking of a batch is found under its own posting and amount', () => {
  assert.equal(count('PAID', NEW, 450), 1);
  assert.equal(count('REFUNDED', { ...OLD, number: 1 }, 450), 2);
  assert.equal(count('GRANTED', undefined, -900), 1);
});

test('a refund, a held payment or another amount proves no payment, and a payment no refund', () => {
  assert.equal(count('PAID', OLD, 450), 0);
  assert.equal(count('PAID', NEW, 449), 0);
  assert.equal(count('REFUNDED', NEW, 450), 0);
  assert.equal(count('REFUNDED', OLD, 1350), 0);
  assert.equal(count('GRANTED', undefined, 3600), 0);
});

test('the consent is the pass of exactly this payment', () => {
  assert.equal(consentIn({ payment: NEW, basis: 'PHONE_OFFLINE' }, BATCH)?.units, 2);
  assert.equal(consentIn({ payment: OLD, basis: 'PHONE' }, BATCH), undefined);
});

test('claims are matched with their payments by their order', () => {
  const deeds = [{}, { request: 'x', amount: uses(5) }, { request: 'y', amount: uses(7) }];
  const opening = {
    call: BATCH.call,
    parts: deeds.map((deed) => ({ call: record('Relay', { instruction: { statement: { deed } } }) })),
    events: [OLD, NEW].map((payment) => record('Booked', { payment, booking: 'CLAIMED' })),
  };
  assert.equal(consentIn({ payment: NEW, basis: 'CLAIM' }, opening)?.units, 7);
  assert.equal(consentIn({ payment: NEW, basis: 'CLAIM' }, BATCH), undefined);
});
