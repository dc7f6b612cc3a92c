import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { defineCallAmounts, defineOrderItems, orderTable } from '#kit/oversight/items.js';

defineOrderItems({ Pays: ({ name, cents }) => ({ name, what: 'fee', cents }) });
defineOrderItems({ Returns: ({ name, cents }) => ({ name, what: 'returned', cents }) });
defineCallAmounts({ 'club.Pay': ({ amount }) => amount });

/** @type {(key: string, values?: Record<string, string | number>, isWarning?: boolean) => any} */
const note = (key, values = {}, isWarning = false) => ({ key, values, isWarning });

/** @param {string} amount */
const pay = (amount) => ({ contract: 'club', name: 'Pay', value: { amount } });

const NOTES = [note('Pays', { name: 'Anna', cents: 100 }), note('Pays', { name: 'Bram', cents: 250 })];

test('registered notes become rows, and other notes remarks unless they warn', () => {
  const table = orderTable([...NOTES, note('Period'), note('Changed', {}, true)], [pay('100'), pay('250')]);
  assert.deepEqual(
    table.items.map(({ name }) => name),
    ['Anna', 'Bram'],
  );
  assert.deepEqual(table.remarks, [note('Period')]);
  assert.deepEqual([table.total, table.difference], [350, 0]);
});

test('the total is that of the calls, so a payment without a row shows', () => {
  const { total, difference } = orderTable(NOTES, [pay('100'), pay('250'), pay('9000')]);
  assert.deepEqual([total, difference], [9_350, 9_000]);
});

test('without amounts in the calls, only rows of one kind are added up', () => {
  assert.equal(orderTable(NOTES, []).total, 350);
  assert.equal(orderTable([...NOTES, note('Returns', { name: 'Anna', cents: 100 })], []).total, undefined);
});
