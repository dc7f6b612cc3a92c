import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { differences, groupDifferences } from '#kit/changes.js';
import { defineCallAmounts, defineOrderItems, orderRows, orderTable } from '#kit/oversight/items.js';

defineOrderItems({ Pays: ({ name, cents }) => ({ name, what: 'fee', cents }) });
defineOrderItems({ Returns: ({ name, cents }) => ({ name, what: 'returned', cents }) });
defineCallAmounts({ 'club.Pay': ({ amount }) => amount });

/** @type {(key: string, values?: Record<string, string | number>, isWarning?: boolean) => any} */
const note = (key, values = {}, isWarning = false) => ({ key, values, isWarning });

/** @param {string} amount */
const pay = (amount) => ({ contract: 'club', name: 'Pay', value: { amount } });

const NOTES = [note('Pays', { name: 'Anna', cents: 100 }), note('Pays', { name: 'Bram', cents: 250 })];

/** @type {(items: any[], isComplete?: boolean) => unknown[]} */
const rows = (items, isComplete = true) =>
  orderRows(items, isComplete).map(({ name, lines }) => [name, ...lines.flat()]);

test('every note is in the table unless it only warns', () => {
  const table = orderTable([...NOTES, note('Period'), note('Changed', {}, true)], [pay('100'), pay('250')]);
  assert.deepEqual(rows(table.items), [
    ['Anna', 'fee'],
    ['Bram', 'fee'],
    ['Whole order', 'Period {}'],
  ]);
  assert.deepEqual([table.total, table.difference, table.isDescribed], [350, 0, true]);
});

test('the calls are spelled out if the notes only warn, or leave out an amount', () => {
  assert.equal(orderTable([note('Changed', {}, true)], []).isDescribed, false);
  assert.equal(orderTable([note('Period')], [pay('100')]).isDescribed, false);
  assert.equal(orderTable(NOTES, [pay('9000')]).isDescribed, false);
});

test('items with one name share a row, unless both have an amount or are dossiers', () => {
  const dossier = { name: 'Anna', what: 'new', isDossier: true };
  const grant = { name: 'Anna', what: 'grant' };
  assert.deepEqual(rows([dossier, grant, grant, dossier]), [
    ['Anna', 'new', '2\u00a0×', ' ', 'grant'],
    ['Anna', 'new'],
  ]);
  assert.equal(rows(orderTable([NOTES[0], NOTES[0]], []).items).length, 2);
});

test('an item without a name concerns the only subject of a complete order', () => {
  const items = [{ name: 'Anna' }, { category: 'Pay', what: 'pays' }];
  assert.deepEqual(rows(items), [['Anna', 'pays']]);
  assert.deepEqual(rows(items, false), [['Pay', 'pays']]);
});

test('a row has every changed field, and omits only the hashes of a new dossier', () => {
  const member = {
    salt: 'a'.repeat(64),
    fee: 9,
    account: { iban: 'NL1' },
    children: [{ name: 'Bo' }],
    clubs: ['chess'],
  };
  /** @type {(before: unknown, after: unknown) => unknown[]} */
  const labels = (before, after) =>
    Array.from(groupDifferences(differences(before, after), !before), ([group, fields]) => [
      group,
      ...fields.map(({ label }) => label),
    ]);
  assert.deepEqual(labels(undefined, member), [
    ['', 'fee', 'clubs 1'],
    ['account', 'iban'],
    ['children 1', 'name'],
  ]);
  assert.deepEqual(labels(member, { ...member, salt: 'b'.repeat(64) }), [['', 'salt']]);
});

test('the total is that of the calls, so a payment without a row shows', () => {
  const { total, difference } = orderTable(NOTES, [pay('100'), pay('250'), pay('9000')]);
  assert.deepEqual([total, difference], [9_350, 9_000]);
});

test('without amounts in the calls, only rows of one kind are added up', () => {
  assert.equal(orderTable(NOTES, []).total, 350);
  assert.equal(orderTable([...NOTES, note('Returns', { name: 'Anna', cents: 100 })], []).total, undefined);
});
