import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connect, verifyProof } from '#gateway/tallystick.js';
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
  const { client, queries } = await clientOf(context, served, { requireContinuity: true });

  await Promise.all([
    client.proveBlock(1),
    assert.rejects(client.proveBlock(2), /no link to block 1/),
    assert.rejects(client.proveBlock(2), /contradicts the checkpoint/),
    assert.rejects(client.proveBlock(2), /not in the block/),
    client.proveBlock(2),
  ]);
  assert.deepEqual(queries, ['', '?link=1', '?link=1', '?link=1', '?link=1']);
});

/**
 * Connects to a gateway that serves the given proofs in order.
 * @param {import('node:test').TestContext} context
 * @param {(ReturnType<typeof proofContent> | Response)[]} served
 * @param {Parameters<typeof connect>[1]} [options]
 */
async function clientOf(context, served, options) {
  /** @type {string[]} */
  const queries = [];
  context.mock.method(globalThis, 'fetch', async (/** @type {string} */ address) => {
    if (!address.includes('/proofs/')) {
      return Response.json({ encoded: GENESIS.toString('hex'), contracts: [] });
    }
    const next = served[queries.push(new URL(address).search) - 1];
    return next instanceof Response ? next : new Response(withChecksum(next));
  });
  return { client: await connect('http://127.0.0.1:1', { chainId: CHAIN_ID.toString('hex'), ...options }), queries };
}

const pruned = () =>
  Response.json(
    { reason: 'PRUNED', detail: 'not stored' },
    { status: 410, headers: { 'content-type': 'application/problem+json' } },
  );

test('by default, each proof must continue the previous one', async (context) => {
  const [real, fork] = [branch(1), branch(2)];
  const { client } = await clientOf(context, [
    proofContent(real.first),
    proofContent(fork.first),
    proofContent(fork.second),
    proofContent(fork.second, { claims: [fork.link] }),
    pruned(),
    proofContent(real.second, { claims: [real.link] }),
  ]);

  await client.proveBlock(1);
  await assert.rejects(client.proveBlock(1), /another branch/);
  await assert.rejects(client.proveBlock(2), /no link to block 1/);
  await assert.rejects(client.proveBlock(2), /another branch/);
  await assert.rejects(client.proveBlock(2), { reason: 'PRUNED' });
  await client.proveBlock(2);
  assert.equal(client.trust.checkpoint, undefined);
});

test('concurrent proofs cannot come from two branches', async (context) => {
  const [real, fork] = [proofContent(branch(1).first), proofContent(branch(2).second)];
  const { client, queries } = await clientOf(context, [real, fork, pruned()]);

  const results = await Promise.allSettled([client.proveBlock(1), client.proveBlock(2)]);

  assert.deepEqual(results.map(({ status }) => status).sort(), ['fulfilled', 'rejected']);
  assert.match(queries[2], /link=/);
});

test('a new checkpoint selects the branch, and a gateway cannot avoid the link to it', async (context) => {
  const [real, fork] = [branch(1), branch(2)];
  const served = [proofContent(fork.second), pruned(), proofContent(fork.second)];
  served.push(proofContent(real.second, { claims: [real.link] }));
  const { client, queries } = await clientOf(context, served);
  await client.proveBlock(2);

  client.trust.checkpoint = (await verifyProof(client.genesis, withChecksum(proofContent(real.first)))).checkpoint;

  await assert.rejects(client.proveBlock(2), { reason: 'PRUNED' });
  await assert.rejects(client.proveBlock(2), /no link to block 1/);
  await client.proveBlock(2);
  assert.deepEqual(queries, ['', '?link=1', '?link=1', '?link=1']);
});

test('clients of different gateways can share one branch', async (context) => {
  const [real, fork] = [branch(1), branch(2)];
  const options = { chainId: CHAIN_ID.toString('hex'), branch: {} };
  const served = [proofContent(real.first), proofContent(fork.second, { claims: [fork.link] })];
  const { client } = await clientOf(context, served, options);
  const other = await connect('http://127.0.0.1:2', options);

  await client.proveBlock(1);

  await assert.rejects(other.proveBlock(2), /another branch/);
});
