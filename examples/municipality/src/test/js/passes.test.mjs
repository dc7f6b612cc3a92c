/** @import { SchemeId } from '../../main/resources/org/tallystick/examples/municipality/types.js' */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyOfCode } from '../../main/resources/org/tallystick/examples/municipality/common/codes.js';
import {
  PASS_LIFETIME,
  formatPasses,
  holdsPasses,
  parsePasses,
} from '../../main/resources/org/tallystick/examples/municipality/common/passes.js';
import { MINUTE } from '../../main/resources/org/tallystick/examples/municipality/common/time.js';
import { CHAIN_ID, SHOPPING, SWIMMING, passOf } from './fixtures.mjs';

const SIGNED_AT = Date.parse('2027-03-05T10:00:00.123Z');
const VALID_UNTIL = SIGNED_AT + PASS_LIFETIME;

/** A public key and a signature whose 96 bytes are all 0xff. */
const PROOF = '/'.repeat(128);
const TEXT = `TS1|42|${VALID_UNTIL}|${SHOPPING.name},5000,${PROOF}`;

/**
 * @param {SchemeId} scheme
 * @param {number} upTo
 */
async function present(scheme, upTo) {
  const key = await keyOfCode('B0000000000000000001', scheme.name);
  const terms = { scheme, upTo, number: '42', validUntil: new Date(VALID_UNTIL).toISOString() };
  const signature = await key.sign(new Uint8Array([upTo]));
  return { scheme, key: key.publicKey, pass: { ...passOf(key.account, terms), signatures: [signature] } };
}

test('a till reads the very passes that a phone has written', async () => {
  const presented = [await present(SHOPPING, 5_000), await present(SWIMMING, 1)];

  const text = formatPasses(presented.map(({ pass }) => pass));

  assert.deepEqual(await parsePasses(text, CHAIN_ID, SIGNED_AT), presented);
});

test('the text has a fixed form, with the public key before the signature', async () => {
  const key = `ed25519:${'ff'.repeat(32)}`;

  const [{ pass }] = await parsePasses(TEXT, CHAIN_ID, SIGNED_AT);

  assert.ok(pass);
  assert.deepEqual(pass.signatures, [`${key}:${'ff'.repeat(64)}`]);
  assert.deepEqual(pass.statement, {
    scheme: SHOPPING,
    upTo: 5_000,
    number: '42',
    validUntil: '2027-03-08T10:00:00.123Z',
  });
  assert.equal(formatPasses([pass]), TEXT);
});

test('a code counts only within ten minutes of its signing, in both directions', async () => {
  for (const direction of [1, -1]) {
    const limit = SIGNED_AT + direction * 10 * MINUTE;
    assert.equal((await parsePasses(TEXT, CHAIN_ID, limit - direction)).length, 1);
    await assert.rejects(parsePasses(TEXT, CHAIN_ID, limit), { reason: 'StatementRejected' });
  }
});

const MALFORMED = {
  'an empty text': '',
  'a coupon': 'B0000000000000000001',
  'another version': TEXT.replace('TS1', 'TS2'),
  'a code without passes': `TS1|42|${VALID_UNTIL}`,
  'a code that is cut short': TEXT.slice(0, -1),
  'a code with more behind it': `${TEXT}|`,
  'a negative amount': TEXT.replace(',5000,', ',-5000,'),
  'an amount of ten digits': TEXT.replace(',5000,', ',5000000000,'),
  'markup in the name of a scheme': TEXT.replace('kindpakket', '<b>'),
};

for (const [what, text] of Object.entries(MALFORMED)) {
  test(`${what} holds no passes`, async () => {
    assert.equal(holdsPasses(text), false);
    await assert.rejects(parsePasses(text, CHAIN_ID, SIGNED_AT), { reason: 'UnknownCode' });
  });
}
