import assert from 'node:assert/strict';
import { createHash, createPrivateKey, createPublicKey } from 'node:crypto';
import { test } from 'node:test';
import { Element, GENERATOR, IDENTITY, ORDER, invert, mod, parseScalar, sumOf, toPaddedHex } from '#ballot/group.js';
import { BASE, FIELD, add, decodePoint } from '#gateway/js/client/ed25519.js';

const PKCS8_OF_A_SEED = '302e020100300506032b657004220420';
const OF_ORDER_EIGHT = 'c7176a703d4dd84fba3c0b760d10670f2a2053fa2c39ccc64ec7fd7792ac037a'; // little-endian

/** @param {Uint8Array} littleEndian */
const reversedHex = (littleEndian) => Buffer.from(littleEndian).reverse().toString('hex');

test('multiples of the generator are the public keys that OpenSSL computes, with and without a table', () => {
  const withoutTable = Element.decode(GENERATOR.encode());
  for (const byte of ['00', '5a', 'ff']) {
    const seed = Buffer.from(byte.repeat(32), 'hex');
    const key = createPrivateKey({
      key: PKCS8_OF_A_SEED + seed.toString('hex'),
      encoding: 'hex',
      format: 'der',
      type: 'pkcs8',
    });
    const expected = reversedHex(createPublicKey(key).export({ type: 'spki', format: 'der' }).subarray(-32));
    const hashed = BigInt(`0x${reversedHex(createHash('sha512').update(seed).digest().subarray(0, 32))}`);
    const scalar = (hashed & (2n ** 254n - 8n)) | (2n ** 254n);
    assert.deepEqual(Element.encodeAll([GENERATOR.times(scalar), withoutTable.times(scalar)]), [expected, expected]);
  }
});

test('a table gives the same for even and odd scalars, the smallest and the largest', () => {
  const plain = Element.decode(GENERATOR.times(77n).encode());
  const scalars = [0n, 1n, 2n, 63n, 64n, 2n ** 252n - 1n, 2n ** 252n, ORDER - 2n, ORDER - 1n];
  const multiplesOf = (/** @type {Element} */ element) => Element.encodeAll(scalars.map((k) => element.times(k)));
  assert.deepEqual(multiplesOf(plain.withTable()), multiplesOf(plain));
});

test('the operations obey the laws of a group', () => {
  const element = GENERATOR.times(77n);
  assert.ok(sumOf([element, element, GENERATOR]).equals(GENERATOR.times(155n)));
  assert.ok(element.times(-1n).plus(element).isIdentity);
  assert.ok(element.times(invert(77n)).equals(GENERATOR));
  assert.ok(GENERATOR.times(0n).isIdentity && element.times(ORDER).isIdentity);
  assert.ok(!element.equals(element.times(-1n)));
  assert.ok(Element.decode(IDENTITY.encode()).isIdentity);
  assert.equal(mod(-1n), ORDER - 1n);
});

test('a point with any part of small order is no element', () => {
  const torsion = decodePoint(Buffer.from(OF_ORDER_EIGHT, 'hex'));
  assert.ok(torsion);
  let [alone, mixed] = [torsion, add(BASE, torsion)];
  for (let multiple = 1; multiple < 8; multiple++) {
    for (const encoded of Element.encodeAll([new Element(alone), new Element(mixed)])) {
      assert.throws(() => Element.decode(encoded), { reason: 'POINT', message: /small order/ });
    }
    [alone, mixed] = [add(alone, torsion), add(mixed, torsion)];
  }
});

test('an element has one encoding', () => {
  const identityAboveTheField = toPaddedHex(FIELD + 1n);
  const identityWithASign = toPaddedHex((1n << 255n) + 1n);
  const offTheCurve = toPaddedHex(2n);
  const upperCase = GENERATOR.times(2n).encode().toUpperCase();
  for (const text of [identityAboveTheField, identityWithASign, offTheCurve, upperCase, '1', 1, [IDENTITY.encode()]]) {
    assert.throws(() => Element.decode(text), { reason: 'POINT' });
  }
});

test('a scalar has one form', () => {
  assert.deepEqual(['0', String(ORDER - 1n)].map(parseScalar), [0n, ORDER - 1n]);
  for (const text of [String(ORDER), '01', '-1', '+1', '0x1', ' 1', '1\n', '', 1, '9'.repeat(500)]) {
    assert.throws(() => parseScalar(text), { reason: 'SCALAR' });
  }
});
