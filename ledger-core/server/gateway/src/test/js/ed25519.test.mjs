import assert from 'node:assert/strict';
import { createHash, createPrivateKey, createPublicKey, randomBytes, randomInt, sign, verify } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import test from 'node:test';
import { GROUP_ORDER, publicKeyOfSeed, signWithSeed, verifySignature } from '#gateway/js/client/ed25519.js';
import { isSignedBy } from '#gateway/js/client/keys.js';
import { Key, fromHex, toHex } from '#gateway/tallystick.js';

const MESSAGE = Uint8Array.of(1, 2, 3);
const PKCS8_BEFORE_SEED = Buffer.from('302e020100300506032b657004220420', 'hex');
const PUBLISHED = `${process.env.TALLYSTICK_VECTORS}/ed25519`;
const NEEDS_VECTORS = { skip: !existsSync(PUBLISHED) && 'TALLYSTICK_VECTORS names no folder with vectors' };

/** @param {string} name */
function published(name) {
  return JSON.parse(readFileSync(`${PUBLISHED}/${name}`, 'utf8'));
}

/** @param {import('node:test').TestContext} context */
function removeNativeEd25519(context) {
  for (const method of /** @type {const} */ (['generateKey', 'importKey', 'sign', 'verify'])) {
    context.mock.method(crypto.subtle, method, () => Promise.reject(new DOMException('', 'NotSupportedError')));
  }
}

test('the first example of RFC 8032, section 7.1', async () => {
  const seed = fromHex('9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60');
  assert.equal(toHex(await publicKeyOfSeed(seed)), 'd75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a');
  assert.equal(
    toHex(await signWithSeed(seed, new Uint8Array())),
    'e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e06522490155' +
      '5fb8821590a33bacc61e39701cf9b46bd25bf5f0595bbe24655141438e7a100b',
  );
});

test('a portable key signs the same bytes as OpenSSL', async () => {
  for (let index = 0; index < 16; index++) {
    const seed = new Uint8Array(32).fill(17 * index);
    const message = new Uint8Array(20 * index).fill(index);
    const [portable, native] = [await Key.fromSeed(seed, { portable: true }), await Key.fromSeed(seed)];
    assert.notEqual(portable.secret.constructor, native.secret.constructor);
    assert.equal(await portable.sign(message), await native.sign(message));
  }
});

test("random keys, signatures and corrupt ones agree with Node's", async () => {
  for (let round = 0; round < 32; round++) {
    const [seed, message] = [randomBytes(32), randomBytes(randomInt(1, 300))];
    const secret = createPrivateKey({ key: Buffer.concat([PKCS8_BEFORE_SEED, seed]), format: 'der', type: 'pkcs8' });
    const encodedKey = createPublicKey(secret).export({ format: 'der', type: 'spki' });
    const [publicKey, signature] = [encodedKey.subarray(-32), sign(null, message, secret)];
    const input = `seed ${toHex(seed)}, message ${toHex(message)}`;
    assert.equal(toHex(await publicKeyOfSeed(seed)), toHex(publicKey), input);
    assert.equal(toHex(await signWithSeed(seed, message)), toHex(signature), input);
    assert.equal(await verifySignature(publicKey, signature, message), true, input);

    const corrupt = [publicKey, signature, message][round % 3];
    corrupt[randomInt(corrupt.length)] ^= 1 << randomInt(8);
    const expected = verify(null, message, { key: encodedKey, format: 'der', type: 'spki' }, signature);
    assert.equal(await verifySignature(publicKey, signature, message), expected, `${input}, ${toHex(corrupt)}`);
  }
});

test('without Ed25519 in Web Crypto, keys are made, cloned, written, read and verified', async (context) => {
  removeNativeEd25519(context);
  const key = await Key.generate();
  const copy = await Key.fromPem(await Key.from(structuredClone(key)).toPem());
  const signature = fromHex((await copy.sign(MESSAGE)).split(':')[2]);
  assert.equal(await isSignedBy(key.publicKey, signature, MESSAGE), true);
  assert.equal(await isSignedBy(key.publicKey, signature, [MESSAGE, 0]), false);
  assert.equal(await isSignedBy(key.publicKey, signature.subarray(1), MESSAGE), false);
  await assert.rejects(Key.fromSeed(new Uint8Array(31)), { reason: 'BAD_KEY' });
  await assert.rejects(Key.fromPem(''), { reason: 'BAD_KEY' });
});

test('JSON holds no secret of a portable key', async () => {
  const key = await Key.generate({ portable: true });
  assert.deepEqual(JSON.parse(JSON.stringify(key)).secret, {});
});

test('a key of small order verifies nothing', async () => {
  const identity = `01${'00'.repeat(31)}`;
  const signature = fromHex(identity + '00'.repeat(32));
  assert.equal(await verifySignature(fromHex(identity), signature, MESSAGE), false);
  assert.equal(await isSignedBy(`ed25519:${identity}`, signature, MESSAGE), false);
});

test('a validator cannot spoil proofs by a vote that the ledger accepts and Web Crypto does not', async () => {
  const base = `58${'66'.repeat(31)}`; // as a public key, its secret is 1
  const ofOrderTwo = `ec${'ff'.repeat(30)}7f`;
  const challenge = createHash('sha512')
    .update(fromHex(ofOrderTwo + base))
    .update(MESSAGE)
    .digest()
    .reverse();
  const response = BigInt(`0x${toHex(challenge)}`) % GROUP_ORDER;
  const signature = fromHex(ofOrderTwo + toHex(fromHex(response.toString(16).padStart(64, '0')).reverse()));
  assert.equal(await verifySignature(fromHex(base), signature, MESSAGE), true);
  assert.equal(await isSignedBy(`ed25519:${base}`, signature, MESSAGE), true);
  assert.equal(await isSignedBy(`ed25519:${base}`, signature, [MESSAGE, 0]), false);
});

test('the vectors of Wycheproof', NEEDS_VECTORS, async () => {
  for (const { publicKey, tests } of published('ed25519_test.json').testGroups) {
    for (const { tcId, sig, msg, result } of tests) {
      const isValid = await verifySignature(fromHex(publicKey.pk), fromHex(sig), fromHex(msg));
      assert.equal(isValid, result === 'valid', `case ${tcId}`);
    }
  }
});

test('of the twelve disputed cases, the same are valid as on the ledger', NEEDS_VECTORS, async () => {
  const valid = [];
  for (const [index, { pub_key, signature, message }] of published('speccheck_cases.json').entries()) {
    const isValid = await verifySignature(fromHex(pub_key), fromHex(signature), fromHex(message));
    assert.equal(await isSignedBy(`ed25519:${pub_key}`, fromHex(signature), message), isValid, `case ${index}`);
    if (isValid) {
      valid.push(index);
    }
  }
  assert.deepEqual(valid, [2, 3, 4, 5]);
});
