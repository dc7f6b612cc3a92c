import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  runningTotals,
  sharesOf,
} from '../../main/resources/org/tallystick/examples/municipality/pages/overview/figures.js';

const NONE = { agreed: 0, done: 0, awaiting: 0, disputed: 0, billed: 0, paid: 0, byOthers: 0, left: 0 };

test('the chart adds up all agreements, and ends with the present month', () => {
  /** @type {any[]} */
  const agreements = [
    { months: [{ month: 2, done: 5 }] },
    {
      months: [
        { month: 2, done: 1 },
        { month: 4, done: 10 },
      ],
    },
  ];

  assert.deepEqual(runningTotals(agreements, 'done', 5).slice(0, 6), [0, 6, 6, 16, 16, null]);
});

test('no stage of the meter reaches beyond the one before it', () => {
  const overpaid = { ...NONE, agreed: 300, byOthers: 100, done: 100, billed: 50, paid: 80 };

  assert.deepEqual(sharesOf(overpaid), { done: 50, billed: 25, paid: 25 });
  assert.deepEqual(sharesOf(NONE), { done: 0, billed: 0, paid: 0 });
});
