import { CHAIN_ID, passOf } from './till-fixtures.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accountOf } from '#gateway/tallystick.js';
import {
  OFFLINE_PASS_LIFETIME,
  formatOfflinePass,
  parseOfflinePass,
} from '../../main/resources/org/tallystick/examples/municipality/pages/till/offline-pass.js';
import { qrPattern } from '#kit/qr-pattern.js';

const KEY = `ed25519:${'00'.repeat(32)}`;
const PASS = { ...passOf(await accountOf(KEY)), signatures: [`${KEY}:${'ff'.repeat(64)}`] };
const SIGNED_AT = Date.parse(PASS.statement.validUntil) - OFFLINE_PASS_LIFETIME;
const TEXT = formatOfflinePass(PASS);

test('a till reads the very pass that a phone has written', async () => {
  assert.deepEqual(await parseOfflinePass(TEXT, CHAIN_ID, SIGNED_AT), PASS);
});

test('the text has a fixed form, with the public key before the signature', () => {
  assert.match(TEXT, /^TS2\.1\.1804500000\.MONEY\.5000\.A{42}D\/{85}$/);
});

test('a code counts only within ten minutes of its signing, in both directions', async () => {
  for (const direction of [-1, 1]) {
    assert.ok(await parseOfflinePass(TEXT, CHAIN_ID, SIGNED_AT + direction * 599_999));
    await assert.rejects(parseOfflinePass(TEXT, CHAIN_ID, SIGNED_AT + direction * 600_000), {
      reason: 'OldOfflineCode',
    });
  }
});

test('other texts hold no pass', async () => {
  for (const text of ['', '12345678', TEXT.slice(0, -1), `${TEXT}A`, TEXT.replace('MONEY', 'GOLD')]) {
    assert.equal(await parseOfflinePass(text, CHAIN_ID, SIGNED_AT), undefined);
  }
});

// TownTillIT has ZXing read both sizes through a camera.
test('the longest offline code fits the larger QR code, and the code for a question the smaller', () => {
  const longest = { ...PASS.statement, number: 10 ** 15 - 1, amount: { ...PASS.statement.amount, units: 999_999_999 } };
  assert.equal(qrPattern(formatOfflinePass({ ...PASS, statement: longest })).length, 49);
  assert.equal(qrPattern(`TS1${'F'.repeat(32)}`).length, 29);
  assert.throws(() => qrPattern('x'.repeat(193)));
});
