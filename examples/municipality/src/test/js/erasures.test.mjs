import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import brand from '#kit/brand-settings.js';
import { verdictOn } from '../../main/resources/org/tallystick/examples/municipality/pages/families/erasures.js';

brand.names.municipality = 'Kerfstede';

const holder = { organisation: 'municipality' };
const word = { at: '2027-03-04T09:00:00Z' };

test('a custodian that has confirmed has erased, and one that is silent has not yet', () => {
  assert.deepEqual(verdictOn({ holder, word }), { tone: 'good', text: 'Kerfstede: erased' });
  assert.deepEqual(verdictOn({ holder }), { tone: 'warn', text: 'Kerfstede: not yet' });
});

test("after a takeover the successor's confirmation does not speak for the old server", () => {
  assert.deepEqual(verdictOn({ holder, word, loss: '2027-03-02T09:00:00Z' }), {
    tone: 'bad',
    text: 'Kerfstede: not complete. An old server or lost disk may still have the data.',
  });
});
