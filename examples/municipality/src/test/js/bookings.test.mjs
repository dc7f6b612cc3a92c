import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paymentsOf } from '../../main/resources/org/tallystick/examples/municipality/auditor/bookings.js';
import { SHOPPING } from './fixtures.mjs';

const JOURNAL = { scheme: SHOPPING.name };
const OLD = { card: 'aa', number: '1' };
const NEW = { card: 'aa', number: '2' };

/**
 * @param {object} id
 * @param {string} amount
 */
function booked(id, amount) {
  const payment = { purchase: { scheme: SHOPPING, shop: 'shop', amount }, person: 'child', booking: 'PAID' };
  return { contract: 'entitlement', name: 'Booked', value: { id, payment } };
}

/** Refunds 5 of an old payment of 30, and sells for 20. */
const BATCH = {
  call: { contract: 'batch', name: 'Batch' },
  parts: [
    { call: { contract: 'entitlement', name: 'Refund', value: { payment: OLD, amount: '5' } } },
    { call: { contract: 'entitlement', name: 'Redeem', value: {} } },
  ],
  events: [booked(OLD, '30'), booked(NEW, '20')],
};

/**
 * @param {any} posting
 * @param {number} units
 */
function paymentsFor(posting, units) {
  return paymentsOf(JOURNAL, { posting, units, shop: 'shop', person: 'child' }, BATCH);
}

test('each line of a transaction with several calls finds its own payment', () => {
  assert.deepEqual(paymentsFor('REFUNDED', 5), [OLD]);
  assert.deepEqual(paymentsFor('PAID', 20), [NEW]);
});

test('a refund proves neither a sale nor another amount', () => {
  assert.deepEqual(paymentsFor('PAID', 30), []);
  assert.deepEqual(paymentsFor('REFUNDED', 20), []);
});
