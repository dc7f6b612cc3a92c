// The client against a real node, whose ledger has had a release, a new epoch and a recovery. ClientsIT runs this.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { give, grant, setting } from './support.mjs';
import { Key, connect, fromHex, readCheckpoint, signStatement, toHex, verifyProof } from './tallystick.js';

/** @import { Field, Schema } from './tallystick.js' */

const GATEWAY = setting('GATEWAY');
const HASH_SIZE = 32;
const key = await Key.fromSeed(new Uint8Array(32).fill(0x01)); // of the municipality
const family = await Key.fromSeed(new Uint8Array(32).fill(0x11));
const acceptRecoveries = [readFileSync('recovery', 'utf8')];
const client = await connect(GATEWAY, { key, acceptRecoveries });

/** @param {Uint8Array} proof */
function withoutChecksum(proof) {
  return Buffer.from(proof.subarray(0, -HASH_SIZE));
}

/** @param {Buffer} content */
function withChecksum(content) {
  return Buffer.concat([content, createHash('sha256').update(content).digest()]);
}

/**
 * Does some work with a gateway that lies.
 * @template T
 * @param {(url: string, askHonestly: (otherUrl?: string) => Promise<Response>) => Promise<Response>} lie
 * @param {() => Promise<T>} work
 */
async function withLyingGateway(lie, work) {
  const honestFetch = fetch;
  globalThis.fetch = (url, options) => lie(String(url), (otherUrl) => honestFetch(otherUrl ?? url, options));
  try {
    return await work();
  } finally {
    globalThis.fetch = honestFetch;
  }
}

/**
 * @param {Schema | undefined} schema
 * @param {string} record
 */
function fieldsOf(schema, record) {
  return /** @type {Field[]} */ (schema?.types[record]);
}

test('calls at the same time become final, are proven, and stream once each', async () => {
  const calls = Array.from({ length: 23 }, (_, order) => {
    const fields = { ...grant(order, family.account, `\ufeff${order}\u2028`), amount: 5n, ages: [] };
    return client.call('grants', 'Give', fields);
  });
  const finals = await Promise.all(calls);
  for (const { id, receipt } of finals) {
    assert.deepEqual((await client.proveTransaction(id)).events, receipt.events);
  }

  const unseen = new Set(finals.map(({ id }) => id));
  /** @type {string | number} */
  let from = Math.min(...finals.map(({ receipt }) => Number(receipt.height)));
  while (unseen.size > 0) {
    for await (const { data, position } of client.stream('events', { from })) {
      assert.ok(unseen.delete(data.transaction));
      from = /** @type {string} */ (position);
      if (unseen.size % 5 === 0) {
        break; // and resume at the position
      }
    }
  }

  assert.equal((await client.proveRow('grants', 'given', 22)).value.amount, '5');
  assert.equal((await client.proveRow('grants', 'given', 23)).value, null);
  assert.deepEqual((await client.proveBlock(0)).signers, ['Town hall']);
});

test('a value is read as of a height or a time', async () => {
  const { receipt } = await client.call('grants', 'Give', grant(900, family.account, 'then'));
  const height = BigInt(receipt.height);
  const { changes } = await client.history('grants', 'given', 900);
  const time = new Date(changes[0].time);

  for (const asOf of [{ height }, { time }]) {
    assert.equal((await client.valueAsOf('grants', 'given', 900, asOf)).value.note, 'then');
  }
  for (const asOf of [{ height: height - 1n }, { time: new Date(time.getTime() - 1) }]) {
    assert.deepEqual(await client.valueAsOf('grants', 'given', 900, asOf), { exists: false });
  }
  await assert.rejects(client.valueAsOf('grants', 'given', 900, { height: height + 99n }), { reason: 'NOT_FINAL_YET' });
  await assert.rejects(client.valueAsOf('grants', 'given', 900, {}), { reason: 'MALFORMED' });
});

test('a statement signed here counts once', async () => {
  const fields = { number: 8, validUntil: new Date('2077-01-01') };
  const consent = await signStatement(client.chainId, await client.schema('grants'), 'Consent', fields, [family]);
  assert.equal((await client.call('grants', 'Agree', { consent })).receipt.result, '8');
  await assert.rejects(client.call('grants', 'Agree', { consent }), { reason: 'StatementRejected' });
});

/**
 * The positions of the recovery block's proposer, transaction count and four roots within a proof. Governors do not
 * sign these, and no verifier uses them.
 * @param {Buffer} proof
 */
function unsignedPartOf(proof) {
  const configHashesAndLength = 2 * HASH_SIZE + 2; // between the roots and the engine fields
  const end = proof.indexOf('recovery') - configHashesAndLength;
  return { start: end - (HASH_SIZE + 4 + 4 * HASH_SIZE), end };
}

test('the proof of a reverted call does not pass for that of a success', async () => {
  const fields = { number: 87, validUntil: new Date('2001-01-01') };
  const consent = await signStatement(client.chainId, await client.schema('grants'), 'Consent', fields, [family]);
  const { id } = await client.call('grants', 'Agree', { consent }).catch((error) => error);

  await assert.rejects(client.proveTransaction(id), { reason: 'NO_EFFECT', id });
  assert.equal((await client.proveTransaction(id, { anyOutcome: true })).status, 'REVERTED');
});

test('a call with an idempotency key runs once, and the proof of its repeat shows no effect', async () => {
  const fields = { number: 88, validUntil: new Date('2077-01-01') };
  const consent = await signStatement(client.chainId, await client.schema('grants'), 'Consent', fields, [family]);
  const options = { idempotencyKey: 'consent-88' };

  const first = await client.call('grants', 'Agree', { consent }, options);
  const repeat = await client.call('grants', 'Agree', { consent }, options);

  assert.deepEqual([repeat.status, repeat.receipt.result, repeat.receipt.repeatOf], ['REPEATED', '88', first.id]);
  assert.equal((await client.proveTransaction(first.id)).status, 'SUCCEEDED');
  await assert.rejects(client.proveTransaction(repeat.id), { reason: 'NO_EFFECT', message: /REPEATED.*anyOutcome/ });
  assert.equal((await client.proveTransaction(repeat.id, { anyOutcome: true })).status, 'REPEATED');
  await assert.rejects(client.callAll([{ contract: 'grants', name: 'Agree', value: { consent } }], options), {
    reason: 'idempotency-key-reused',
  });
});

test('a gateway serves read barriers and position tokens', async () => {
  await client.readBarrier();
  await client.awaitPosition(await client.positionToken());
  await assert.rejects(client.awaitPosition('12'), { reason: 'MALFORMED' });
});

test('no byte of a proof can change', async () => {
  const ofTransaction = await client.proveTransaction((await give(client, 1)).id);
  const ofRow = await client.proveRow('grants', 'given', 1);
  for (const { file } of [ofTransaction, ofRow]) {
    const content = withoutChecksum(file);
    const unsigned = unsignedPartOf(content);
    const signedPlaces = [...content.keys()].filter((place) => place < unsigned.start || place >= unsigned.end);
    for (const place of signedPlaces) {
      const forged = Buffer.from(content);
      forged[place] ^= 1;
      const verifying = verifyProof(client.genesis, withChecksum(forged), { acceptRecoveries });
      await assert.rejects(verifying, { reason: 'BAD_PROOF' }, `byte ${place}`);
    }
  }
});

/** @param {number} height of a block, which a new client proves without a link to a later one */
async function proveUnlinked(height) {
  return (await connect(GATEWAY, { key, acceptRecoveries })).proveBlock(height);
}

test('no signature can be left out of a proof', async () => {
  const content = withoutChecksum((await proveUnlinked(1)).file);
  const headerLengthAt = 16 + 1 + 2; // after the mark, the version and an empty list of steps
  const certificateLengthAt = headerLengthAt + 2 + content.readUInt16BE(headerLengthAt);
  const certificateLength = content.readUInt32BE(certificateLengthAt);
  const certificateEnd = certificateLengthAt + 4 + certificateLength;
  const signatureWithLength = 2 + 64;
  const signersAt = certificateEnd - signatureWithLength - 1;

  content.writeUInt32BE(certificateLength - signatureWithLength, certificateLengthAt);
  const noSigners = Buffer.of(0);
  const forged = Buffer.concat([content.subarray(0, signersAt), noSigners, content.subarray(certificateEnd)]);
  await assert.rejects(verifyProof(client.genesis, withChecksum(forged)), /too few/);
});

test('a recovery is followed only when its id is accepted, and is named either way', async () => {
  const { file, recoveries } = await client.proveTransaction((await give(client, 1)).id);
  assert.deepEqual(
    recoveries.map(({ id, signers }) => [id, signers.toSorted()]),
    [[acceptRecoveries[0], ['Foundation', 'Municipality']]],
  );
  const rejection = { reason: 'RECOVERY_NOT_ACCEPTED', recovery: recoveries[0] };
  await assert.rejects(verifyProof(client.genesis, file), rejection);
  await assert.rejects(verifyProof(client.genesis, file, { acceptRecoveries: ['00'.repeat(HASH_SIZE)] }), rejection);
});

test('a checkpoint withdraws the keys of earlier epochs, and old blocks can still be proven', async () => {
  const checkpoint = readFileSync('checkpoint');
  const later = await connect(GATEWAY, { key, checkpoint });
  const byOldValidators = await proveUnlinked(1);
  await assert.rejects(verifyProof(client.genesis, byOldValidators.file, { checkpoint }), { reason: 'BAD_PROOF' });
  assert.equal((await later.proveBlock(1)).hash, byOldValidators.hash);

  const trusted = readCheckpoint(checkpoint);
  const whole = await proveUnlinked(trusted.height);
  assert.equal(toHex(whole.checkpoint), toHex(checkpoint));
  assert.deepEqual((await verifyProof(client.genesis, whole.file, { checkpoint })).recoveries, []);

  /** @param {string} hash */
  const withOther = (hash) => fromHex(toHex(checkpoint).replace(hash, '11'.repeat(HASH_SIZE)));
  await assert.rejects(
    verifyProof(client.genesis, whole.file, { checkpoint: withOther(trusted.block) }),
    /contradicts/,
  );
  await assert.rejects(connect(GATEWAY, { key, checkpoint: withOther(trusted.chainId) }), { reason: 'WRONG_CHAIN' });
});

test('a gateway cannot swap the ledger', async () => {
  const vectors = readFileSync(`${setting('VECTORS')}/formats/v1.txt`, 'utf8');
  const encoded = /^genesis = (\w+)$/m.exec(vectors)?.[1];
  await withLyingGateway(
    async (url, askHonestly) => (url.endsWith('genesis') ? Response.json({ encoded }) : askHonestly()),
    () => assert.rejects(connect(GATEWAY, { key, chainId: client.chainId }), { reason: 'WRONG_CHAIN' }),
  );
});

test('a gateway cannot swap a schema', async () => {
  const misled = await connect(GATEWAY, { key, acceptRecoveries });
  fieldsOf(misled.contracts.get('token'), 'Issue').reverse();
  fieldsOf(misled.contracts.get('later'), 'Echo')[0].type = 'long';
  assert.equal(fieldsOf(await misled.schema('token'), 'Issue')[0].name, 'symbol');
  assert.equal((await misled.call('later', 'Echo', { number: 4 })).receipt.result, 4);
});

test('a gateway cannot swap the subject of a proof', async () => {
  const wanted = await give(client, 1);
  const other = await give(client, 2);
  await withLyingGateway(
    (url, askHonestly) =>
      askHonestly(url.replace(/01(?=\?|$)/, '02').replace(/transactions[^?]*/, `transactions/${other.id}`)),
    async () => {
      await assert.rejects(client.proveRow('grants', 'given', 1), /another key/);
      await assert.rejects(client.proveTransaction(wanted.id), /another transaction/);
    },
  );
});

test('a call whose answer is lost happens once', async () => {
  let submissions = 0;
  const { receipt } = await withLyingGateway(
    async (url, askHonestly) => {
      const response = await askHonestly();
      if (!url.endsWith('/transactions')) {
        return response;
      }
      submissions++;
      if (submissions === 1) {
        throw new TypeError('connection reset');
      }
      return submissions === 2 ? Response.json({ message: 'from a proxy' }, { status: 502 }) : response;
    },
    () => client.call('token', 'Issue', { symbol: 'ONCE', to: family.account, amount: 1 }),
  );
  assert.equal(await client.query('token', 'BalanceOf', { asset: receipt.result, account: family.account }), '1');
});

test('equal calls of two clients with one key are each a transaction, or are rejected', async () => {
  const clients = [client, await connect(GATEWAY, { key, acceptRecoveries })];
  const issue = { symbol: 'TWO', to: family.account, amount: 1 };
  const results = await Promise.allSettled(
    Array.from({ length: 16 }, (_, index) => clients[index % 2].call('token', 'Issue', issue)),
  );
  const ids = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value.id] : []));
  assert.ok(ids.length >= 8);
  assert.equal(new Set(ids).size, ids.length);
  for (const result of results) {
    assert.ok(result.status === 'fulfilled' || result.reason.outcome === 'rejected');
  }
});
