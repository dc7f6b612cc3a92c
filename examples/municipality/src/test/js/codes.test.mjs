import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  CODE_KIND,
  keyOfCode,
  newCode,
  normalizeCode,
} from '../../main/resources/org/tallystick/examples/municipality/common/codes.js';
import { SHOPPING, SWIMMING } from './fixtures.mjs';

test('a new code has its kind and 19 characters that cannot be mistaken for others', () => {
  for (const kind of Object.values(CODE_KIND)) {
    const code = newCode(kind);
    assert.match(code, new RegExp(`^${kind}[0-9A-HJKMNP-TV-Z]{19}$`));
    assert.equal(normalizeCode(code), code);
  }
});

test('a typed code may have small letters, spaces, hyphens, and letters for 0 and 1', () => {
  assert.equal(normalizeCode(' b7x-Oo iIlL\t'), 'B7X001111');
});

test('a code stands for the same key each time, and for another in each scheme', async () => {
  const code = newCode(CODE_KIND.card);
  const [first, again, elsewhere] = await Promise.all(
    [SHOPPING, SHOPPING, SWIMMING].map(({ name }) => keyOfCode(code, name)),
  );

  assert.equal(again.publicKey, first.publicKey);
  assert.notEqual(elsewhere.publicKey, first.publicKey);
});
