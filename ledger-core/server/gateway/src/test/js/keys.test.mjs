import assert from 'node:assert/strict';
import { generateKeyPairSync, verify } from 'node:crypto';
import test from 'node:test';
import { Key, fromHex, signStatement, signTransaction, verifyStatement } from '#gateway/tallystick.js';
import { KEY_A, KEY_B, TIME, VECTORS, hashOfBytes } from './vectors.mjs';

const CHAIN_ID = hashOfBytes('01');
const MESSAGE = Uint8Array.of(1, 2, 3);
const SHOP = {
  contract: 'shop',
  types: {
    Pair: [
      { name: 'a', type: 'long' },
      { name: 'b', type: 'long' },
    ],
  },
};

test('an account has the id of the test vectors', () => {
  assert.equal(KEY_A.account, VECTORS['account.id']);
});

test('a key of OpenSSL signs what OpenSSL verifies', async () => {
  const { privateKey, publicKey } = generateKeyPairSync('ed25519');
  const key = await Key.fromPem(String(privateKey.export({ type: 'pkcs8', format: 'pem' })));
  const [, , signature] = (await key.sign(MESSAGE)).split(':');
  assert.ok(verify(null, MESSAGE, publicKey, fromHex(signature)));
});

test('only a key that was generated as exportable can be written', async () => {
  const exportable = await Key.generate({ exportable: true });
  const copy = await Key.fromPem(await exportable.toPem());
  assert.equal(copy.account, exportable.account);
  await assert.rejects(copy.toPem());
  await assert.rejects((await Key.generate()).toPem());
});

test('text that is no Ed25519 key is rejected', async () => {
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  for (const text of ['', 'not base64!', String(privateKey.export({ type: 'pkcs8', format: 'pem' }))]) {
    await assert.rejects(Key.fromPem(text), { reason: 'BAD_KEY' });
  }
});

test('a structured clone of a key signs, and JSON holds no secret', async () => {
  assert.equal(await Key.from(structuredClone(KEY_A)).sign(MESSAGE), await KEY_A.sign(MESSAGE));
  assert.throws(() => Key.from(JSON.parse(JSON.stringify(KEY_A))), { reason: 'BAD_KEY' });
});

test('a transaction has the bytes of the test vectors, in whichever order its keys are given', async () => {
  const body = {
    chainId: CHAIN_ID,
    sender: KEY_A.account,
    lane: 3,
    sequence: 5,
    validUntil: TIME + 60_000,
    contract: 'token',
    call: fromHex(VECTORS['token.call.transfer']),
    resourceLimit: 10_000,
    attachments: [hashOfBytes('aa'), hashOfBytes('bb')],
  };
  const signed = await signTransaction(body, [KEY_A, KEY_B]);
  const signatures = signed.signatures.map((signature) => signature.replace('ed25519:', '01').replace(':', ''));
  assert.equal(signed.id, VECTORS['transaction.id']);
  assert.equal(`${signed.body}02${signatures.join('')}`, VECTORS.transaction);
  assert.deepEqual(await signTransaction(body, [KEY_B, KEY_A]), signed);
});

test('a statement signs the message of the test vectors', async () => {
  const { signatures } = await signStatement(CHAIN_ID, SHOP, 'Pair', { a: 5, b: 6 }, [KEY_A]);
  assert.deepEqual(signatures, [await KEY_A.sign(fromHex(VECTORS['record.statement.message']))]);
});

test('a statement holds only for its ledger, contract, fields and signer, and not without signatures', async () => {
  const signed = await signStatement(CHAIN_ID, SHOP, 'Pair', { a: 5, b: 6 }, [KEY_A, KEY_B]);
  assert.equal(await verifyStatement(CHAIN_ID, SHOP, 'Pair', signed), true);
  assert.equal(await verifyStatement(hashOfBytes('02'), SHOP, 'Pair', signed), false);
  assert.equal(await verifyStatement(CHAIN_ID, { ...SHOP, contract: 'bank' }, 'Pair', signed), false);
  const changes = [
    { statement: { a: 5, b: 7 } },
    { signer: KEY_B.account },
    { signatures: [] },
    { signatures: [signed.signatures[0], await KEY_B.sign(MESSAGE)] },
  ];
  for (const change of changes) {
    assert.equal(await verifyStatement(CHAIN_ID, SHOP, 'Pair', { ...signed, ...change }), false);
  }
});
