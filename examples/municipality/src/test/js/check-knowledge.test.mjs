import { GENESIS, KNOWLEDGE, NEWER_FILE, OLDER_FILE } from './check-fixtures.mjs';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { readCheckpoint, writeCheckpoint } from '#gateway/js/client/genesis.js';
import { rowKey } from '#gateway/js/client/records.js';
import { readGenesis, toHex, verifyProof } from '#gateway/tallystick.js';
import * as fakeLedger from '../../../../../ledger-core/server/gateway/src/test/js/fake-ledger.mjs';
import { readCatalogue } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/catalogue.js';
import { readKnowledge } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/knowledge.js';
import { SCHEMA } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/schema.js';
import {
  keptKnowledge,
  renewKnowledge,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/store.js';

/**
 * A browser with an empty cache.
 * @param {{isFull?: boolean, genesis?: typeof GENESIS}} [options] `isFull` makes the cache refuse more
 * @returns {(file?: Uint8Array, inUse?: Uint8Array) => ReturnType<typeof renewKnowledge>} renews from a server that has a
 *   file, or none
 */
function newBrowser({ isFull = false, genesis = GENESIS } = {}) {
  /** @type {Response | undefined} */
  let kept;
  const cache = {
    match: async () => kept?.clone(),
    async put(/** @type {string} */ _, /** @type {Response} */ response) {
      kept = isFull ? await Promise.reject(new Error('QuotaExceededError')) : response;
    },
  };
  Object.assign(globalThis, { caches: { open: async () => cache } });
  Object.assign(navigator, { locks: { request: (/** @type {string} */ _, /** @type {Function} */ work) => work() } });
  return (file, inUse) => {
    globalThis.fetch = async () => (file ? new Response(file.slice()) : Promise.reject(new TypeError('offline')));
    return renewKnowledge(genesis, inUse);
  };
}

test('the schema that the checker brings along is that of the contract', () => {
  const text = readFileSync(
    new URL('../../../certificates/src/test/resources/schemas/certificates-1.json', import.meta.url),
    'utf8',
  );
  const { tables, types } = JSON.parse(text, (name, value) => (/^(published|listed)$/.test(name) ? undefined : value));
  assert.deepEqual(SCHEMA.tables, tables.slice(0, SCHEMA.tables.length));
  Object.entries(SCHEMA.types).forEach(([name, definition]) => assert.deepEqual(definition, types[name], name));
});

test('a proof that leaves out any claim, or has it of another contract, is no knowledge', async () => {
  const { values } = await verifyProof(GENESIS, NEWER_FILE, { acceptOneSigner: true });
  for (const left of values.filter(({ space }) => space === 'certificates')) {
    const others = values.filter((value) => value !== left);
    assert.throws(() => readCatalogue(others), { reason: 'BAD_PROOF' });
    assert.throws(() => readCatalogue([...others, { ...left, space: 'token' }]), { reason: 'BAD_PROOF' });
  }
});

test('knowledge of another ledger is rejected', async () => {
  await assert.rejects(readKnowledge({ ...GENESIS, chainId: 'ab'.repeat(32) }, NEWER_FILE), { reason: 'BAD_PROOF' });
});

test('the browser takes newer knowledge, and keeps it whatever the server sends later', async () => {
  const renew = newBrowser();
  assert.ok((await renew(OLDER_FILE)).knowledge.height < KNOWLEDGE.height);
  assert.deepEqual(await renew(NEWER_FILE), { knowledge: KNOWLEDGE });

  const offers = { OlderKnowledge: OLDER_FILE, BAD_PROOF: NEWER_FILE.subarray(1), UNREACHABLE: undefined };
  for (const [reason, file] of Object.entries(offers)) {
    const { knowledge, problem } = await renew(file);
    assert.deepEqual([knowledge.height, Object(problem).reason], [KNOWLEDGE.height, reason]);
    assert.equal((await keptKnowledge(GENESIS))?.height, KNOWLEDGE.height);
  }
});

test('a file without the earlier epochs makes no way for older knowledge, or for replaced validators', async () => {
  const { FIRST_EPOCH, newBlock, newEpoch, proofContent, step, valueClaim, withChecksum } = fakeLedger;
  const second = newEpoch(1, ['Gouda']);
  const change = step(newBlock(FIRST_EPOCH, 5, { next: second }));
  const head = Buffer.from(rowKey(SCHEMA, 'head', null), 'hex').toString();
  const claims = [valueClaim(head, null, '000000', SCHEMA.contract)]; // absent from an empty state
  /** @type {(epoch: typeof second, height: number, steps: Buffer[]) => Uint8Array} */
  const fileAt = (epoch, height, steps) =>
    Uint8Array.from(withChecksum(proofContent(newBlock(epoch, height), { steps, claims })));

  const renew = newBrowser({ genesis: await readGenesis(fakeLedger.GENESIS) });
  const present = fileAt(second, 20, [change]);
  for (const withdrawn of [fileAt(second, 10, [change]), fileAt(FIRST_EPOCH, 99, [])]) {
    await renew(present);
    const { knowledge } = await renew(fileAt(second, 20, []), present);
    assert.equal((await renew(withdrawn, knowledge.file)).knowledge.height, 20);
  }
  assert.equal((await renew(fileAt(second, 30, [change]))).knowledge.height, 30);
});

test('without knowledge and without a server there is an error, never an empty list', async () => {
  await assert.rejects(newBrowser()(), { reason: 'UNREACHABLE' });
});

test('a browser that cannot store knowledge still uses it', async () => {
  assert.equal((await newBrowser({ isFull: true })(NEWER_FILE)).knowledge.height, KNOWLEDGE.height);
});

test('a server that is busy is asked again', async () => {
  newBrowser();
  const responses = [new Response(null, { status: 503 }), new Response(NEWER_FILE.slice())];
  globalThis.fetch = async () => responses.shift() ?? Response.error();
  assert.deepEqual(await renewKnowledge(GENESIS), { knowledge: KNOWLEDGE });
});

test('an open tab keeps its higher knowledge, until a checkpoint withdraws it', async (context) => {
  const renew = newBrowser({ isFull: true });
  assert.equal((await renew(OLDER_FILE, NEWER_FILE)).knowledge.height, KNOWLEDGE.height);

  const ofAnotherBranch = writeCheckpoint({ ...readCheckpoint(KNOWLEDGE.checkpoint), block: 'ab'.repeat(32) });
  localStorage[`checkpoint ${GENESIS.chainId}`] = toHex(ofAnotherBranch);
  context.after(() => Reflect.deleteProperty(localStorage, `checkpoint ${GENESIS.chainId}`));
  assert.deepEqual((await renew(OLDER_FILE, NEWER_FILE)).knowledge.file, OLDER_FILE);
  await assert.rejects(renew(undefined, NEWER_FILE), { reason: 'UNREACHABLE' });
});
