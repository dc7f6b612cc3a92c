import assert from 'node:assert/strict';
import test from 'node:test';
import { gapsOf, labelledColumns, stretchesOf, ticksFor, withoutZeroCents } from '#gateway/js/page/chart-scales.js';

test('ticks are round, include zero and cover all values', () => {
  assert.deepEqual(ticksFor([120, 730, null]), [0, 200, 400, 600, 800]);
  assert.deepEqual(ticksFor([-30, 45]), [-40, -20, 0, 20, 40, 60]);
  assert.deepEqual(ticksFor([0.05, 0.31]), [0, 0.1, 0.2, 0.3, 0.4]);
});

test('counts get whole ticks, and nothing to show still gives a scale', () => {
  assert.deepEqual(ticksFor([1, 2]), [0, 1, 2]);
  assert.deepEqual(ticksFor([0, 0]), [0, 1]);
  assert.deepEqual(ticksFor([NaN, Infinity, undefined]), [0, 1]);
});

test('a missing value interrupts a line, and zero does not', () => {
  assert.deepEqual(stretchesOf([null, 1, 0, NaN, 5]), [[1, 2], [4]]);
});

test('missing values form gaps, also at the end, and zero is not a gap', () => {
  assert.deepEqual(gapsOf([null, NaN, 0, 5], 5), [[0, 1], [4]]);
});

test('labels are thinned out evenly', () => {
  assert.deepEqual(labelledColumns(3, 6), [0, 1, 2]);
  assert.deepEqual(labelledColumns(13, 6), [0, 3, 6, 9, 12]);
  assert.deepEqual(labelledColumns(0, 6), []);
});

test('an axis drops its cents only if no label has any', () => {
  assert.deepEqual(withoutZeroCents(['€0.00', '€1,000.00']), ['€0', '€1,000']);
  assert.deepEqual(withoutZeroCents(['€0.00', '€0.50']), ['€0.00', '€0.50']);
  assert.deepEqual(withoutZeroCents(['1.000']), ['1.000']);
});
