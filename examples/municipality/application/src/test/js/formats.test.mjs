import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { parseAddress, pathTo } from '#kit/address.js';
import {
  formatDay,
  formatDecimal,
  formatIsoDay,
  formatLongMoment,
  formatMoney,
  formatSecond,
  formatsIn,
  parseMoment,
  startOfDay,
} from '#kit/formats.js';
import { settings } from '#kit/state.js';

test('a time that has no date is shown as the ledger has it, and stops no screen', () => {
  assert.equal(formatSecond('9223372036854775807'), '9223372036854775807 ms');
  assert.equal(formatDay(0), '1 January 1970');
});

test('money is written without loss, in either language', () => {
  assert.equal(formatMoney(-125005), '-€1,250.05');
  assert.equal(formatDecimal('9007199254740993'), '90071992547409.93');
  assert.equal(formatsIn('nl').formatDecimal(125000), '1250,00');
});

test("a day begins at the organisation's midnight, also when the clocks change", () => {
  assert.equal(startOfDay('2027-03-28'), '2027-03-27T23:00:00.000Z');
  assert.equal(startOfDay('2027-03-28', 1), '2027-03-28T22:00:00.000Z');
});

test("a typed time is that of the organisation's clocks, also on the day when they change", () => {
  assert.equal(parseMoment('2027-03-28T01:30'), '2027-03-28T00:30:00.000Z');
  assert.equal(parseMoment('2027-03-28T09:00'), '2027-03-28T07:00:00.000Z');
});

test("a time has the organisation's day, and a date stays its day in every zone", () => {
  assert.equal(formatIsoDay('2026-12-31T23:30:00Z'), '2027-01-01');
  settings.timeZone = 'America/Kralendijk';
  assert.equal(formatIsoDay('2027-01-01T00:30:00Z'), '2026-12-31');
  assert.equal(formatDay('2027-01-01'), '1 January 2027');
  assert.match(formatSecond('2027-01-01T00:30:05Z'), /^31 Dec 2026.*20:30:05$/);
  assert.match(formatLongMoment('2027-01-01T00:30:05Z'), /^31 December 2026.*20:30$/);
});

test('an address keeps its parameters, whatever they hold', () => {
  const path = pathTo('desk/new-loan', { name: 'a&b=c?#/', page: 0, empty: '' });
  assert.deepEqual(parseAddress(`#/${path}`), {
    roleId: 'desk',
    path: 'new-loan',
    parameters: { name: 'a&b=c?#/', page: '0' },
  });
  assert.equal(parseAddress('#/desk?code=A').parameters.code, 'A');
  assert.deepEqual(parseAddress('#nonsense'), { roleId: '', path: '', parameters: {} });
});
