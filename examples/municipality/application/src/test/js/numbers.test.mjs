import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { formatsIn } from '#kit/formats.js';
import { parseCents, parseNumber } from '#kit/numbers.js';
import { normalisedValue, problemOf } from '#kit/validation.js';

const LANGUAGES = /** @type {const} */ (['en', 'nl']);

test('whatever the pages print is read back, in each language', () => {
  for (const language of LANGUAGES) {
    const { formatMoney, formatNumber, formatDecimal } = formatsIn(language);
    for (const value of [0, 5, 999, 1_000, 20_000, 125_050, 2_000_000, 123_456_789_012]) {
      assert.equal(parseNumber(formatNumber(value), 0, language), String(value));
      assert.equal(parseCents(parseNumber(formatMoney(value), 2, language)), value);
      assert.equal(parseCents(parseNumber(formatDecimal(value), 2, language)), value);
    }
  }
});

test('a notation with one reading is accepted in both languages', () => {
  const typed = ['12,5', ' 1.15 ', '€ 1.250,50', '1,250.50', '1.000.000', '1 250', '20,-', '21 %', '-3'];
  for (const language of LANGUAGES) {
    assert.deepEqual(
      typed.map((text) => parseNumber(text, 2, language)),
      ['12.5', '1.15', '1250.50', '1250.50', '1000000', '1250', '20', '21', '-3'],
    );
  }
});

test("the other language's thousands could be decimals, and are rejected", () => {
  assert.throws(() => parseNumber('20.000', 2, 'en'), { reason: 'AmbiguousNumber' });
  assert.throws(() => parseNumber('20,000', 0, 'nl'), { reason: 'AmbiguousNumber' });
  assert.throws(() => parseNumber('0.500', 2, 'nl'), { reason: 'AmbiguousNumber' });
  assert.throws(() => parseNumber('1234.500', 2, 'nl'), { reason: 'AmbiguousNumber' });
});

test('nothing is rounded or guessed', () => {
  for (const typed of ['', '1e3', '0x10', '12,', '1.25.000', '1.250.50', '1,250 000', '12 50', '--1', '1-']) {
    assert.throws(() => parseNumber(typed, 2, 'nl'), { reason: 'NotANumber' }, typed);
  }
  assert.throws(() => parseNumber('2,5', 0, 'nl'), { reason: 'NotWhole' });
  assert.throws(() => parseNumber('1.250,505', 2, 'nl'), { reason: 'TooManyDecimals' });
  assert.throws(() => parseCents('-1'), { reason: 'BadAmount' });
  assert.throws(() => parseCents('1000000000000'), { reason: 'BadAmount' });
});

/** @type {(value: string, dataset: object, more?: object) => any} */
const field = (value, dataset, more) => ({ value, dataset, type: 'text', validity: { valid: true }, ...more });

test('only a number field is normalised, and hours may be a time', () => {
  assert.equal(normalisedValue(field('20,000', { decimals: '0' })), '20000');
  assert.equal(normalisedValue(field('20,000', {})), '20,000');
  assert.equal(normalisedValue(field('7:30', { decimals: '2', allowsTime: 'true' })), '7:30');
});

test('each problem of a field has a message with its remedy', () => {
  const bounded = { decimals: '0', min: '1', max: '20000' };
  assert.equal(problemOf(field('20,000', bounded)), undefined);
  assert.equal(problemOf(field('', bounded)), undefined);
  assert.equal(problemOf(field('20,001', bounded)), 'This must be from 1 to 20,000.');
  assert.match(String(problemOf(field('20.000', bounded))), /can be read in two ways/);
  assert.equal(problemOf(field(' ', bounded, { required: true })), 'Fill this in.');
  const unticked = { type: 'checkbox', validity: { valueMissing: true } };
  assert.equal(problemOf(field('on', {}, unticked)), 'Tick this box to continue.');
  const late = { type: 'date', max: '2027-03-05', validity: { rangeOverflow: true } };
  assert.equal(problemOf(field('2027-03-06', {}, late)), 'This must be at most 5 March 2027.');
});
