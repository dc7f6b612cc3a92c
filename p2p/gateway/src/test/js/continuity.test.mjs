import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect } from '#gateway/tallystick.js';
import * as fakeLedger from './fake-ledger.mjs';

const { CHAIN_ID, FIRST_EPOCH, GENESIS, linkClaim, merkleTree, newBlock, proofContent, withChecksum } = fakeLedger;

/** @param {number} transactionCount distinguishes the branch */
function branch(transactionCount) {
  const first = newBlock(FIRST_EPOCH, 1, { transactionCount });
  const { root, path } = merkleTree([CHAIN_ID, first.hash], 1);
  return { first, second: newBlock(FIRST_EPOCH, 2, { historyRoot: root }), link: linkClaim(first, path) };
}

test('a client that requires continuity accepts one branch only, also in concurrent requests', async (context) => {
  const [real, fork] = [branch(1), branch(2)];
  const served = [
    proofContent(real.first),
    proofContent(fork.second),
    proofContent(fork.second, { claims: [fork.link] }),
    proofContent(fork.second, { claims: [real.link] }),
    proofContent(real.second, { claims: [real.link] }),
  ];
  /** @type {string[]} */
  const queries = [];
  context.mock.method(globalThis, 'fetch', async (/** @type {string} */ address) => {
    if (!address.includes('/proofs/')) {
      return Response.json({ encoded: GENESIS.toString('hex'), contracts: [] });
    }
    queries.push(new URL(address).search);
    return new Response(withChecksum(served[queries.length - 1]));
  });
  const client = await connect('http://127.0.0.1:1', { chainId: CHAIN_ID.toString('hex'), requireContinuity: true });

  await Promise.all([
    client.proveBlock(1),
    assert.rejects(client.proveBlock(2), /no link to block 1/),
    assert.rejects(client.proveBlock(2), /contradicts the checkpoint/),
    assert.rejects(client.proveBlock(2), /not in the block/),
    client.proveBlock(2),
  ]);
  assert.deepEqual(queries, ['', '?link=1', '?link=1', '?link=1', '?link=1']);
});
