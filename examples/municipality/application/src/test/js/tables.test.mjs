import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { differences, parsePath, pathLabel } from '#kit/changes.js';
import { fileToBase64, toCsv } from '#kit/files.js';
import { defineTexts } from '#kit/language.js';
import { pageOf, sortRows } from '#kit/rows.js';
import { cellsOf, moneyColumn, timeColumn } from '#kit/tables.js';

test('rows are sorted as people expect, with empty cells last', () => {
  const names = ['Zoë', null, 'kade 10', 'Émile', 'Kade 9'];
  assert.deepEqual(
    sortRows(names, (name) => name, false),
    ['Émile', 'Kade 9', 'kade 10', 'Zoë', null],
  );
  assert.deepEqual(
    sortRows([0, null, -5, -30, 7], (amount) => amount, true),
    [7, 0, -5, -30, null],
  );
});

test('a page lies within the rows', () => {
  assert.deepEqual(pageOf(51, 25, 9), { page: 2, start: 50, end: 51 });
  assert.deepEqual(pageOf(50, 25, 2), { page: 1, start: 25, end: 50 });
  assert.deepEqual(pageOf(0, 25, -1), { page: 0, start: 0, end: 0 });
});

test('an export has plain amounts and times, and no column of buttons', () => {
  const columns = [moneyColumn('Paid', () => -1250), timeColumn('At', () => '2027-03-05T13:30:00Z'), { title: 'Open' }];
  assert.equal(toCsv(cellsOf(columns, [{}])), '\uFEFF"Paid","At"\r\n"-12.50","2027-03-05 14:30:00"\r\n');
});

test('no cell can run as a formula', () => {
  for (const text of ['=1+1', '+1', '-1+1', '@SUM(A1)', '\t=1', '\r=1', ' =1', '＝1']) {
    assert.ok(toCsv([[text]]).startsWith(`\uFEFF"'`), text);
  }
  assert.equal(toCsv([['a;=1', 'a",=1', 'a, b', null, -3]]), `\uFEFF"a;'=1","a"",'=1","a, b","","-3"\r\n`);
});

test('a file that the gateway would not take is rejected in the browser', async () => {
  assert.equal(await fileToBase64(new Blob([Uint8Array.of(255, 0)])), '/wA=');
  await assert.rejects(fileToBase64(new Blob([new Uint8Array(4_000_000)])), { reason: 'TOO_LARGE' });
});

test('each changed, new and removed field is a difference', () => {
  const before = { name: 'Dam', iban: 'NL1', active: true, children: [{ name: 'Jo' }, { name: 'Bo' }] };
  const after = { name: 'Dam', iban: 'NL2', active: false, note: '', phone: null, children: [{ name: 'Jo' }] };
  assert.deepEqual(differences(before, after), [
    { path: ['iban'], before: 'NL1', after: 'NL2' },
    { path: ['active'], before: true, after: false },
    { path: ['note'], before: undefined, after: '' },
    { path: ['children', 1, 'name'], before: 'Bo', after: undefined },
  ]);
  assert.deepEqual(differences(before, structuredClone(before)), []);
});

test('a path reads as words, and a field without words keeps its name', () => {
  const words = { 'field.children': 'Child', 'field.name': 'Name', 'field.Shop.name': 'Shop' };
  defineTexts({ en: words, nl: words });
  assert.equal(pathLabel(parsePath('children[0].constructor')), 'Child 1 › constructor');
  assert.equal(pathLabel(parsePath('children[].name'), 'Family'), 'Child › Name');
  assert.equal(pathLabel(['name'], 'Shop'), 'Shop');
});
