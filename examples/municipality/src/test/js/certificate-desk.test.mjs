import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  ageField,
  freeName,
} from '../../main/resources/org/tallystick/examples/municipality/pages/certificates/kind-fields.js';
import { alphanumericQrPattern } from '#kit/qr-pattern.js';

/** @import { Field } from '../../main/resources/org/tallystick/examples/municipality/pages/certificates/parts.js' */

const label = { nl: 'Woord', en: 'Word' };

test('a label becomes a name that the contract takes', () => {
  assert.equal(freeName('Date of birth', []), 'date_of_birth');
  assert.equal(freeName('18 or older', []), 'is_18_or_older');
  assert.equal(freeName('Café', ['cafe', 'cafe_2']), 'cafe_3');
  assert.equal(freeName('Status', []), 'status_2');
  assert.equal(freeName('Address', []), 'address_2');
  assert.equal(freeName('???', []), 'field');
  assert.ok(freeName('x'.repeat(80), ['x'.repeat(28)]).length <= 32);
});

test('an age follows from the nearest date above it', () => {
  /** @type {Field[]} */
  const dates = ['moved', 'born'].map((name) => ({ name, label, type: 'DATE', identifies: false }));
  assert.deepEqual(ageField('adult', label, 18, dates).age, { field: 'born', years: 18 });
  assert.throws(() => ageField('adult', label, 18, []), { reason: 'NoDateAbove' });
});

// TownCertificatesIT has zbarimg read such codes.
test('Base45 gets the smallest version that the standard allows at level M', () => {
  /** @param {number} length */
  const versionFor = (length) => (alphanumericQrPattern('A'.repeat(length)).length - 17) / 4;
  assert.deepEqual([20, 21, 262, 263, 600, 601, 1542, 1543].map(versionFor), [1, 2, 9, 10, 15, 16, 26, 27]);
  assert.throws(() => alphanumericQrPattern('lower case'));
});
