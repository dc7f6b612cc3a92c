import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { keyOfCode, newCode, parseCode } from '#kit/codes.js';

/** PrintedCodeTest has the same code and key. */
const CODE = 'A0123456789ABCDEFGH6';
const SHARES = ['07K2QW9XMD4TZ1HB8RCG', '57J0MRCVK5DGMDW578XH'];
const KEY = 'ed25519:65346e17db345687bbe6104945072060807aba4cc36109fc3575063e604cb02a';

test('a code stands for the same key as in Java, and for another one for each purpose', async () => {
  assert.equal((await keyOfCode(CODE, 'sport')).publicKey, KEY);
  assert.notEqual((await keyOfCode(CODE, 'culture')).publicKey, KEY);
});

test('two shares combine in either order, as in Java, and one alone is no code', () => {
  assert.equal(parseCode(SHARES.join(' ')), CODE);
  assert.equal(parseCode(SHARES.toReversed().join('').toLowerCase()), CODE);
  assert.throws(() => parseCode(SHARES[0]), { reason: 'OneShareOnly' });
  assert.throws(() => parseCode(SHARES[1] + SHARES[1]), { reason: 'OneShareOnly' });
  assert.throws(() => parseCode(CODE + SHARES[1]), { reason: 'MistypedCode' });
});

test('a new code has its kind and a right check character', () => {
  const code = newCode('P');
  assert.match(parseCode(code), /^P\w{19}$/);
  assert.notEqual(newCode('P'), code);
  assert.throws(() => newCode('O'));
});

test('small letters, spaces, hyphens and look-alikes are forgiven', () => {
  assert.equal(parseCode(` aOl2-3456\u00a0${CODE.slice(8).toLowerCase()}\n`), CODE);
});

test('each wrong character and each exchange is noticed', () => {
  for (const [place, right] of [...CODE].entries()) {
    const replaced = [...'0123456789ABCDEFGHJKMNPQRSTUVWXYZ', ''].map((wrong) => [...CODE].with(place, wrong));
    const exchanged = [...CODE].map((other, index) => [...CODE].with(place, other).with(index, right));
    for (const typed of [...replaced, ...exchanged].map((characters) => characters.join(''))) {
      if (typed !== CODE) {
        assert.throws(() => parseCode(typed), { reason: 'MistypedCode' }, typed);
      }
    }
  }
});
