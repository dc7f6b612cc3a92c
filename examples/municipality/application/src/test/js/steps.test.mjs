import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { stepsTitle } from '#kit/oversight/steps.js';

test('the steps of an order will happen only until it has ended', () => {
  assert.equal(stepsTitle('PREPARED', 0), 'What will happen');
  assert.equal(stepsTitle('APPROVED', 1), 'What will happen');
  assert.equal(stepsTitle('DONE', 0), 'What has happened');
});

test('steps that have failed, or never ran, are not said to have happened', () => {
  assert.equal(stepsTitle('DONE', 1), 'What was asked');
  assert.equal(stepsTitle('REJECTED', 0), 'What was asked');
  assert.equal(stepsTitle('EXPIRED', 0), 'What was asked');
});
