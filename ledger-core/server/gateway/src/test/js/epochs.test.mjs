// A client that is more epochs behind than one proof spans.
import assert from 'node:assert/strict';
import test from 'node:test';
import { connect } from '#gateway/tallystick.js';
import {
  CHAIN_ID,
  FIRST_EPOCH,
  GENESIS,
  newBlock,
  newEpoch,
  proofContent,
  step,
  withChecksum,
} from './fake-ledger.mjs';

const LAST = 6;
const EPOCHS = [FIRST_EPOCH, ...Array.from({ length: LAST + 1 }, (_, index) => newEpoch(index + 1, ['Gouda']))];
const ENDS = EPOCHS.slice(1).map((next, index) => newBlock(EPOCHS[index], index + 1, { next }));

/**
 * Connects to a gateway whose proofs have at most the last two transitions.
 * @param {import('node:test').TestContext} context
 * @param {number} stride the number of transitions in an epoch proof
 */
async function clientWith(context, stride) {
  /** @type {number[]} */
  const requested = [];
  context.mock.method(globalThis, 'fetch', async (/** @type {string} */ address) => {
    if (!address.includes('/proofs/')) {
      return Response.json({ encoded: GENESIS.toString('hex'), contracts: [] });
    }
    const since = Number(new URL(address).searchParams.get('since'));
    const isEpochProof = address.includes('/epochs');
    if (isEpochProof) {
      requested.push(since);
    }
    const [from, to] = isEpochProof ? [since, since + stride] : [Math.max(since, LAST - 2), LAST];
    const steps = ENDS.slice(from, to).map((last) => step(last));
    return new Response(withChecksum(proofContent(ENDS[to], { steps })));
  });
  return { client: await connect('http://127.0.0.1:1', { chainId: CHAIN_ID.toString('hex') }), requested };
}

test('a client advances with epoch proofs, once', async (context) => {
  const { client, requested } = await clientWith(context, 2);

  await client.proveBlock(LAST + 1);
  await client.proveBlock(LAST + 1);

  assert.deepEqual(requested, [0, 2, 4]);
});

test('a gateway whose epoch proofs do not advance is rejected', async (context) => {
  const { client } = await clientWith(context, 0);

  await assert.rejects(client.proveBlock(LAST + 1), { reason: 'BAD_PROOF' });
});
