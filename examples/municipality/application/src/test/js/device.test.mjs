import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { codeOf, deviceWithCode } from '#kit/sign-in/device.js';

const DEVICE = '0123456789abcdef'.repeat(4);
const NEARLY = '0123456789abcde0'.repeat(4);

test('a code finds its device, however it is typed', () => {
  assert.equal(codeOf(DEVICE), '0123-4567-89AB-CDEF');
  for (const typed of [codeOf(DEVICE), ' o123 4567 89ab cdef ']) {
    assert.equal(deviceWithCode(typed, [NEARLY, DEVICE]), DEVICE);
  }
});

test('a part of a code finds none', () => {
  for (const typed of ['', '0123-4567-89AB-CDE', codeOf(NEARLY)]) {
    assert.throws(() => deviceWithCode(typed, [DEVICE]), { reason: 'WrongDeviceCode' });
  }
});
