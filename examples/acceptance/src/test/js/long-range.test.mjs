// LongRangeAttackIT runs this against the real ledger, and against a history that its founder has signed after leaving.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setting } from './support.mjs';
import { connect, verifyProof } from './tallystick.js';

const HONEST = setting('HONEST');
const HOSTILE = setting('HOSTILE');
const HEIGHT = setting('HEIGHT');
const GENESIS_EXPIRES = Number(setting('GENESIS_EXPIRES'));

const justInTime = () => GENESIS_EXPIRES - 1;
const tooLate = () => GENESIS_EXPIRES;

test('a client with a recent checkpoint trusts the real ledger, and not the old keys', async () => {
  const early = await connect(HONEST, { now: justInTime });
  const { checkpoint } = await early.proveBlock(HEIGHT);
  const real = await connect(HONEST, { checkpoint, now: tooLate });
  assert.equal((await real.proveBlock(HEIGHT)).height, HEIGHT);

  const misled = await connect(HOSTILE, { checkpoint, now: tooLate });
  await assert.rejects(misled.proveBlock(1));
  // A gateway of the attacker's own making would ignore the epoch that the client asks for.
  const forged = await misled.bytes('/v1/proofs/blocks/1');
  await verifyProof(misled.genesis, forged, { now: justInTime, acceptOneSigner: true });
  await assert.rejects(verifyProof(misled.genesis, forged, { checkpoint, now: tooLate }), { reason: 'BAD_PROOF' });
});

test('a client whose trusting period is over trusts neither', async () => {
  for (const gateway of [HOSTILE, HONEST]) {
    const client = await connect(gateway, { now: tooLate });
    await assert.rejects(client.proveBlock(1), { reason: 'TRUST_EXPIRED' });
  }
});
