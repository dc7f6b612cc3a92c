// Proofs of log entries that a Java node has made.
import assert from 'node:assert/strict';
import test from 'node:test';
import { connect, fromHex, readGenesis, verifyProof } from '#gateway/tallystick.js';
import { withChecksum } from './fake-ledger.mjs';
import { ENTRY_VECTORS } from './vectors.mjs';

const genesis = await readGenesis(fromHex(ENTRY_VECTORS.genesis));
const ENTRY = JSON.parse(ENTRY_VECTORS['entry.3']);
const FILE = Buffer.from(ENTRY_VECTORS['proof.3'], 'hex');
const HASH_SIZE = 32;

const verify = (/** @type {Uint8Array} */ file) => verifyProof(genesis, file, { acceptOneSigner: true });

test('a proof gives the entry that Java reads, as text or as bytes', async () => {
  for (const index of [0, 3]) {
    const { entries } = await verify(fromHex(ENTRY_VECTORS[`proof.${index}`]));
    assert.deepEqual(entries, [JSON.parse(ENTRY_VECTORS[`entry.${index}`])]);
  }
});

test("no byte of an entry's name, place, salt, content or path can be changed", async () => {
  const content = FILE.subarray(0, -HASH_SIZE);
  await verify(withChecksum(content));
  for (let at = content.lastIndexOf(ENTRY.log); at < content.length; at++) {
    const forged = Buffer.from(content);
    forged[at] ^= 1;
    await assert.rejects(verify(withChecksum(forged)), { reason: 'BAD_PROOF' }, `byte ${at}`);
  }
});

test('an index before the segment does not pass for its first entry', async () => {
  const file = Buffer.from(ENTRY_VECTORS['proof.1'], 'hex');
  const forged = Buffer.from(file.subarray(0, -HASH_SIZE));
  const startOfIndex = forged.lastIndexOf(ENTRY.log) + ENTRY.log.length + 8;
  assert.equal(forged.readBigUInt64BE(startOfIndex), 1n);
  forged.writeBigUInt64BE(0n, startOfIndex);
  await assert.rejects(verify(withChecksum(forged)), { reason: 'BAD_PROOF' });
});

test('the client hands over only the entry that it has asked for, and the contents in a stream', async (context) => {
  const message = { height: '2', value: { log: ENTRY.log, index: '3', count: 1 }, contents: [ENTRY.content] };
  /** @type {Record<string, () => Response>} */
  const routes = {
    genesis: () => Response.json({ encoded: ENTRY_VECTORS.genesis }),
    contracts: () => Response.json({ contracts: [] }),
    proofs: () => new Response(FILE, { headers: { 'content-type': 'application/octet-stream' } }),
    streams: () =>
      new Response(`id: 2\ndata: ${JSON.stringify(message)}\n\n`, { headers: { 'content-type': 'text/event-stream' } }),
  };
  /** @type {URL[]} */
  const requests = [];
  context.mock.method(globalThis, 'fetch', async (/** @type {string} */ address) => {
    const url = new URL(address);
    requests.push(url);
    return routes[url.pathname.split('/')[2]]();
  });
  const client = await connect('http://127.0.0.1:1', { chainId: genesis.chainId });

  assert.deepEqual((await client.proveEntry(ENTRY.log, 3)).entry, ENTRY);
  assert.equal(requests.at(-1)?.pathname, '/v1/proofs/entries/3');
  assert.equal(requests.at(-1)?.searchParams.get('log'), ENTRY.log);
  await assert.rejects(client.proveEntry(ENTRY.log, 2), /another entry/);
  await assert.rejects(client.proveEntry('other', 3), /another entry/);

  const stream = client.stream('events', { contract: 'log', name: 'Appended', from: 1 });
  assert.deepEqual((await stream.next()).value.data.contents, [ENTRY.content]);
  await stream.return(undefined);
});
