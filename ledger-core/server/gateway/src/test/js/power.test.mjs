// Voting power and the trusting period, by the vectors that the Java client wrote while it was attacked with unbonded keys.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { connect, fromHex, readCheckpoint, readGenesis, verifyProof } from '#gateway/tallystick.js';
import { POWER_VECTORS, TIME } from './vectors.mjs';

const DAY_MS = 86_400_000;

/** @param {string} name */
const vector = (name) => fromHex(POWER_VECTORS[name]);

const genesis = await readGenesis(vector('genesis'));

test('a genesis with stake has powers, and a trusting period of two thirds of the unbonding delay', () => {
  assert.deepEqual(genesis.config.powers, [6, 2, 1, 1]);
  assert.equal(genesis.trustingPeriodMs, 10 * DAY_MS);
  assert.deepEqual(readCheckpoint(vector('checkpoint.genesis')).trust, { since: TIME, periodMs: 10 * DAY_MS });
});

test('every proof gets the verdict and the next checkpoint that it gets in Java', async () => {
  const cases = Object.entries(POWER_VECTORS).filter(([name]) => name.startsWith('case '));
  assert.equal(cases.length, 40);
  for (const [name, inJava] of cases) {
    const [, trusted, proof, now] = name.split(' ');
    const checkpoint = trusted === 'genesis' ? undefined : vector(`checkpoint.${trusted}`);
    const outcome = await verifyProof(genesis, vector(`proof.${proof}`), { checkpoint, now: () => Number(now) }).then(
      (proven) => createHash('sha256').update(proven.checkpoint).digest('hex'),
      (error) => error.reason,
    );
    const reason = inJava === 'EXPIRED' ? 'TRUST_EXPIRED' : 'BAD_PROOF';
    assert.equal(outcome, /^[0-9a-f]{64}$/.test(inJava) ? inJava : reason, name);
  }
});

test('an expired genesis names the remedy, and a caller may choose another period', async () => {
  const now = () => TIME + 17 * DAY_MS;
  await assert.rejects(verifyProof(genesis, vector('proof.real'), { now }), /take a recent checkpoint/);
  const { checkpoint } = await verifyProof(genesis, vector('proof.real'), { now, trustingPeriodMs: 18 * DAY_MS });
  assert.deepEqual(readCheckpoint(checkpoint).trust, { since: TIME + 9 * DAY_MS, periodMs: 18 * DAY_MS });
});

test('a checkpoint is handed back for renewal once half of the period is over', async () => {
  /** @type {Uint8Array[]} */
  const renewed = [];
  const renew = (/** @type {Uint8Array} */ checkpoint) => renewed.push(checkpoint);
  await verifyProof(genesis, vector('proof.seven-tenths'), { renew, now: () => TIME + DAY_MS });
  await verifyProof(genesis, vector('proof.real'), { renew, now: () => TIME + 9 * DAY_MS });
  assert.deepEqual(renewed, [vector('checkpoint.day-9')]);
});

/**
 * A client on day 9 that trusts the genesis, and whose gateway has only a proof of the validators that have left.
 * @param {import('node:test').TestContext} context
 * @param {() => void} [whileAsked]
 */
function clientOfForger(context, whileAsked = () => {}) {
  context.mock.method(globalThis, 'fetch', async (/** @type {string} */ address) => {
    if (!address.includes('/proofs/')) {
      return Response.json({ encoded: POWER_VECTORS.genesis, contracts: [] });
    }
    whileAsked();
    return new Response(vector('proof.backdated'));
  });
  return connect('http://127.0.0.1:1', { chainId: genesis.chainId, now: () => TIME + 9 * DAY_MS });
}

test('a gateway that holds a proof back cannot get round a checkpoint that is taken meanwhile', async (context) => {
  const { height } = await verifyProof(genesis, vector('proof.backdated'), { now: () => TIME + 9 * DAY_MS });
  const client = await clientOfForger(context, () => {
    client.trust.checkpoint = vector('checkpoint.day-9');
  });
  await assert.rejects(client.proveBlock(height), { reason: 'BAD_PROOF' });
  assert.deepEqual(client.trust.checkpoint, vector('checkpoint.day-9'));
});

test('a renewal replaces only the checkpoint from which its proof was verified', async (context) => {
  const { trust } = await clientOfForger(context);
  const verifying = verifyProof(genesis, vector('proof.backdated'), trust);
  trust.checkpoint = vector('checkpoint.day-9');
  await verifying;
  assert.deepEqual(trust.checkpoint, vector('checkpoint.day-9'));

  trust.checkpoint = undefined;
  await verifyProof(genesis, vector('proof.real'), trust);
  assert.deepEqual(trust.checkpoint, vector('checkpoint.day-9'));
});
