import assert from 'node:assert/strict';
import test from 'node:test';
import { addAnchor, compareHistory, readGenesis, verifyProof } from '#gateway/tallystick.js';
import { bytesOf, readCases } from './anchor-cases.mjs';

const CASES = readCases('anchor-cases.txt');
const PLAIN = 'a stamp of a trusted authority';
const RENEWED = 'renewed twice, by two authorities';
const RENEWED_ONCE = 'the last renewal has ended';
const PROOF = bytesOf(CASES, 'proof');
const genesis = await readGenesis(bytesOf(CASES, 'genesis'));
const authorities = bytesOf(CASES, 'authorities').toString();

/** @param {string} name of a case */
function trustOf(name) {
  return { authorities, acceptOneSigner: true, now: () => Date.parse(CASES.get(name)?.fields[0] ?? '') };
}

/**
 * @param {string} name of a case
 * @param {Uint8Array} [anchor] in place of its own
 */
function verify(name, anchor = bytesOf(CASES, name)) {
  return verifyProof(genesis, Buffer.concat([PROOF, anchor]), trustOf(name));
}

/** @param {ReturnType<typeof verify>} verifying */
async function summaryOf(verifying) {
  try {
    return (await verifying).anchor?.existedBy?.replace('.000', '') ?? 'UNCONFIRMED';
  } catch (error) {
    assert.equal(Reflect.get(Object(error), 'reason'), 'BAD_PROOF');
    return 'REJECTED';
  }
}

/**
 * A client whose gateway answers each request with the same bytes.
 * @param {Uint8Array} response
 * @returns {any}
 */
function clientThatGets(response) {
  /** @type {string[]} */
  const asked = [];
  const bytes = async (/** @type {string} */ path) => asked.push(path) && response;
  return {
    verifyProof: (/** @type {Uint8Array} */ file) => verifyProof(genesis, file, trustOf(RENEWED)),
    asked,
    bytes,
  };
}

for (const [name, { fields }] of [...CASES].filter(([, row]) => row.fields.length > 0)) {
  test(`as in Java: ${name}`, async () => {
    assert.equal(await summaryOf(verify(name)), fields[1]);
  });
}

test('a plain proof has no anchor, and an anchor alone is no proof', async () => {
  assert.equal((await verifyProof(genesis, PROOF, { authorities, acceptOneSigner: true })).anchor, undefined);
  await assert.rejects(verifyProof(genesis, bytesOf(CASES, PLAIN), { authorities }), { reason: 'BAD_PROOF' });
});

test('each receipt is named with what it is worth', async () => {
  const statusesOf = async (/** @type {string} */ name) =>
    (await verify(name)).anchor?.receipts.map(({ status }) => status);
  assert.deepEqual(await statusesOf('the earliest confirmed stamp counts'), ['CONFIRMED', 'CONFIRMED', 'UNCHECKED']);
  assert.deepEqual(await statusesOf('a false stamp does not spoil a good one'), ['REFUTED', 'CONFIRMED']);
  assert.deepEqual(await statusesOf('its certificate has ended'), ['LAPSED']);
  const [{ witness, validUntil }] = (await verify(RENEWED)).anchor?.receipts ?? [];
  assert.deepEqual([witness, Date.parse(validUntil ?? '')], ['Stamps', trustOf(RENEWED).now()]);
});

test('trust comes from the verifier alone', async () => {
  const file = Buffer.concat([PROOF, bytesOf(CASES, PLAIN)]);
  assert.equal(
    await summaryOf(verifyProof(genesis, file, { ...trustOf(PLAIN), authorities: undefined })),
    'UNCONFIRMED',
  );
  await assert.rejects(verifyProof(genesis, file, { authorities: 'nonsense' }), { reason: 'MALFORMED' });
});

test('no changed byte of an anchor gives another time', async () => {
  const anchor = bytesOf(CASES, RENEWED);
  const allowed = ['REJECTED', 'UNCONFIRMED', await summaryOf(verify(RENEWED))];
  for (let at = 0; at < anchor.length; at += 29) {
    const changed = Buffer.from(anchor);
    changed[at] ^= 1 << (at % 8);
    assert.ok(allowed.includes(await summaryOf(verify(RENEWED, changed))), `byte ${at}`);
  }
});

test('a kept proof gets its renewals, and the gateway learns only the height', async () => {
  const client = clientThatGets(bytesOf(CASES, RENEWED));
  const { anchor, file } = await addAnchor(client, Buffer.concat([PROOF, bytesOf(CASES, RENEWED_ONCE)]));
  assert.ok(anchor?.existedBy);
  assert.deepEqual(Buffer.from(file), Buffer.concat([PROOF, bytesOf(CASES, RENEWED)]));
  assert.deepEqual(client.asked, ['/v1/proofs/anchors/2?above=4']);
});

test('a gateway cannot give nothing, a false anchor, or another one in place of a kept one', async () => {
  for (const response of [Buffer.of(), bytesOf(CASES, 'another root')]) {
    await assert.rejects(addAnchor(clientThatGets(response), PROOF), { reason: 'BAD_PROOF' });
  }
  const kept = Buffer.concat([PROOF, bytesOf(CASES, 'another root')]);
  await assert.rejects(addAnchor(clientThatGets(bytesOf(CASES, PLAIN)), kept), { reason: 'OTHER_ANCHOR' });
});

test('a gateway cannot take an earlier stamp or a renewal out of a kept file', async () => {
  for (const [kept, given] of [
    ['the earliest confirmed stamp counts', PLAIN],
    [RENEWED, RENEWED_ONCE],
  ]) {
    const file = Buffer.concat([PROOF, bytesOf(CASES, kept)]);
    await assert.rejects(addAnchor(clientThatGets(bytesOf(CASES, given)), file), { reason: 'OTHER_ANCHOR' });
  }
});

test('a history is compared by the root that the validators attest', async () => {
  const { anchor } = await verify(PLAIN);
  assert.ok(anchor);
  const clientWith = (/** @type {string} */ historyRoot) =>
    /** @type {any} */ ({ proveBlock: async () => ({ historyRoot }) });
  assert.equal((await compareHistory(clientWith(anchor.root), anchor)).isExtended, true);
  assert.equal((await compareHistory(clientWith('00'.repeat(32)), anchor)).isExtended, false);
});

test('an anchor does not make up for a proof that rests on one signer', async () => {
  const file = Buffer.concat([PROOF, bytesOf(CASES, PLAIN)]);
  await assert.rejects(verifyProof(genesis, file, { ...trustOf(PLAIN), acceptOneSigner: false }), {
    reason: 'ONE_SIGNER',
  });
});
