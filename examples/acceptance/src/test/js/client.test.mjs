// ClientsIT runs this beside the module that its gateway serves.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync } from 'node:fs';
import test from 'node:test';
import {
  Key,
  connect,
  decode,
  encode,
  encodeCall,
  fromHex,
  readCheckpoint,
  readGenesis,
  safeText,
  signStatement,
  signTransaction,
  stateRoot,
  toHex,
  verifyProof,
} from './tallystick.mjs';

const file = (name) => readFileSync(`${process.env.VECTORS}/${name}`, 'utf8');
const values = (name) =>
  Object.fromEntries(
    file(`formats/${name}`)
      .split('\n')
      .map((line) => line.split(' = ')),
  );
const [v, T, times32] = [values('v1.txt'), 1_700_000_000_000, (byte) => byte.repeat(32)];
const seeded = (byte) =>
  Key.fromPem(Buffer.from(`302e020100300506032b657004220420${times32(byte)}`, 'hex').toString('base64'));
const [A, B, key] = await Promise.all(['11', '22', '01'].map(seeded));
const acceptRecoveries = [readFileSync('recovery', 'utf8')];
const client = await connect(process.env.GATEWAY, { key, acceptRecoveries });
const give = (order, note = '') =>
  client.call('grants', 'Give', { order, to: A.account, amount: 5n, purpose: 'SPORT', note, ages: [] });
const sealed = (body) => Buffer.concat([body, createHash('sha256').update(body).digest()]);

/** Runs with a gateway that lies. */
async function lying(lie, work) {
  const honest = fetch;
  globalThis.fetch = (url, options) => lie(url, (other = url) => honest(other, options));
  try {
    return await work();
  } finally {
    globalThis.fetch = honest;
  }
}

test('transaction, account and genesis have the bytes of the test vectors', async () => {
  const call = encodeCall(JSON.parse(file('schemas/token-1.json')), 'Transfer', {
    asset: v['token.asset.id'],
    to: B.account,
    amount: 250,
    memo: '72656e74',
  });
  const signed = await signTransaction(
    {
      chainId: times32('01'),
      sender: A.account,
      lane: 3,
      sequence: 5,
      validUntil: T + 60_000,
      contract: 'token',
      call,
      resourceLimit: 10_000,
      attachments: ['aa', 'bb'].map(times32),
    },
    [A, B],
  );
  assert.equal(signed.id, v['transaction.id']);
  assert.equal(
    `${signed.body}02${signed.signatures.join('').replaceAll('ed25519:', '01').replaceAll(':', '')}`,
    v.transaction,
  );
  assert.equal((await readGenesis(fromHex(v.genesis))).chainId, v['genesis.chainId']);
});

test('text from a gateway cannot steer a terminal', async () => {
  const forged = '\u001b[2J\u009b\nValid\u202e\u{e0041}';
  const escaped = String.raw`\u001b[2J\u009b\u000aValid\u202e\udb40\udc41`;
  assert.equal(safeText(`Súd € 🙂 ${forged}`), `Súd € 🙂 ${escaped}`);
  const headers = { 'content-type': 'application/problem+json' };
  const lie = async () => Response.json({ reason: forged, detail: forged }, { status: 400, headers });
  await assert.rejects(
    lying(lie, () => client.get('/v1/status')),
    { reason: escaped, message: escaped },
  );
});

test('every type has the bytes of the test vectors', async () => {
  const text = { type: 'text', max: 9 };
  const all = [
    ['long', '-2'],
    ['int', 7],
    ['boolean', true],
    ['amount', '250'],
    ['instant', new Date(T).toISOString()],
    ['hash', times32('01')],
    ['account', A.account],
    ['key', A.publicKey],
    ['signature', `${A.publicKey}:${times32('0202')}`],
    ['text', 'Súd'],
    ['bytes', '0a0b'],
    ['optional', 'x', text],
    ['optional', null, text],
    ['list', [1, -1], { type: 'int' }],
    ['Side', 'RIGHT'],
    ['Pair', { a: '1', b: '2' }],
    ['named', { _type: 'Pair', a: '3', b: '4' }, ['Pair']],
  ];
  const schema = {
    contract: 'shop',
    types: {
      Side: ['LEFT', 'RIGHT'],
      Pair: ['a', 'b'].map((name) => ({ name, type: 'long' })),
      All: all.map(([type, , of], i) => ({ name: `f${i}`, type, of, max: 9 })),
    },
  };
  const value = Object.fromEntries(all.map((one, i) => [`f${i}`, one[1]]).filter((one) => one[1] !== null));
  assert.equal(toHex(encode(schema, { type: 'All' }, value)), v['record.fields']);
  assert.deepEqual(decode(schema, { type: 'All' }, fromHex(v['record.fields'])), value);
  assert.deepEqual((await signStatement(times32('01'), schema, 'Pair', { a: 5, b: 6 }, [A])).signatures, [
    await A.sign(fromHex(v['record.statement.message'])),
  ]);
  for (const wrong of [
    { f0: 2 ** 53 },
    { f0: 1.5 },
    { f0: '' },
    { f1: 2 ** 31 },
    { f3: -1 },
    { f3: 1n << 63n },
    { f4: '2026-01-01T00:00' },
    { f9: 'a\0' },
    { f9: '\ud800' },
    { f9: 'ééééé' },
    { f14: 'UP' },
    { typo: 1 },
  ]) {
    assert.throws(() => encode(schema, { type: 'All' }, { ...value, ...wrong }), { reason: 'MALFORMED' });
  }
});

test('the key proofs of the test vectors lead to their root', async () => {
  const proofs = values('key-proofs.txt');
  for (let i = 0; i < 40; i++) {
    assert.equal(
      await stateRoot('token', Buffer.from(`k${i}`), i < 20 ? Buffer.from(`v${i}`) : null, fromHex(proofs[`k${i}`])),
      proofs.root,
    );
  }
});

test('the module knows each built-in schema', () => {
  for (const name of readdirSync(`${process.env.VECTORS}/schemas`)) {
    const hash = createHash('sha256')
      .update(JSON.stringify({ ...JSON.parse(file(`schemas/${name}`)), labels: {} }))
      .digest('hex');
    assert.ok(readFileSync('tallystick.mjs', 'utf8').includes(hash), `${name} has ${hash}`);
  }
});

test('calls at the same time become final, are proven, and stream once each', async () => {
  const all = await Promise.all(Array.from({ length: 23 }, (_, i) => give(i, `\ufeff${i}\u2028`)));
  for (const { id, receipt } of all) assert.deepEqual((await client.proveTransaction(id)).events, receipt.events);
  const open = new Set(all.map((one) => one.id));
  for (let from = Math.min(...all.map((one) => one.receipt.height)); open.size;) {
    for await (const { data, position } of client.stream('events', { from })) {
      assert.ok(open.delete(data.transaction));
      from = position;
      if (open.size % 5 === 0) break;
    }
  }
  assert.equal((await client.proveRow('grants', 'given', 22)).value.amount, '5');
  assert.equal((await client.proveRow('grants', 'given', 23)).value, null);
  assert.deepEqual((await client.proveBlock(0)).signers, ['Town hall']);
});

test('a statement signed here counts once', async () => {
  const consent = await signStatement(
    client.chainId,
    await client.schema('grants'),
    'Consent',
    { number: 8, validUntil: new Date(2 * T) },
    [A],
  );
  assert.equal((await client.call('grants', 'Agree', { consent })).receipt.result, '8');
  await assert.rejects(client.call('grants', 'Agree', { consent }), { reason: 'StatementRejected' });
});

test('no byte of a proof can change, and no signature be left out', async () => {
  for (const { file: proof } of [
    await client.proveTransaction((await give(1)).id),
    await client.proveRow('grants', 'given', 1),
  ]) {
    // Governors do not sign the proposer and the roots of a recovery block, and no verifier uses these.
    const unsigned = Buffer.from(proof).indexOf('recovery') - 230;
    for (let i = 0; i < proof.length - 32; i++) {
      if (i === unsigned) i += 164;
      const forged = Buffer.from(proof.subarray(0, -32));
      forged[i] ^= 1;
      await assert.rejects(
        verifyProof(client.genesis, sealed(forged), { acceptRecoveries }),
        { reason: 'BAD_PROOF' },
        `byte ${i}`,
      );
    }
  }
  const body = Buffer.from((await client.proveBlock(1)).file.subarray(0, -32));
  const length = 21 + body.readUInt16BE(19);
  const end = length + 4 + body.readUInt32BE(length);
  body.writeUInt32BE(body.readUInt32BE(length) - 66, length);
  await assert.rejects(
    verifyProof(client.genesis, sealed(Buffer.concat([body.subarray(0, end - 67), Buffer.of(0), body.subarray(end)]))),
    /too few/,
  );
});

test('a recovery is followed only when its id is accepted, and is named either way', async () => {
  const { file, recoveries } = await client.proveTransaction((await give(1)).id);
  assert.deepEqual(
    recoveries.map(({ id, signers }) => [id, signers.toSorted()]),
    [[acceptRecoveries[0], ['Foundation', 'Municipality']]],
  );
  const rejection = { reason: 'RECOVERY_NOT_ACCEPTED', recovery: recoveries[0] };
  await assert.rejects(verifyProof(client.genesis, file), rejection);
  await assert.rejects(verifyProof(client.genesis, file, { acceptRecoveries: [times32('00')] }), rejection);
});

test('a checkpoint withdraws the keys of earlier epochs, and old blocks can still be proven', async () => {
  const checkpoint = readFileSync('checkpoint');
  const later = await connect(process.env.GATEWAY, { key, checkpoint });
  const byOldValidators = await client.proveBlock(1);
  await assert.rejects(verifyProof(client.genesis, byOldValidators.file, { checkpoint }), { reason: 'BAD_PROOF' });
  assert.equal((await later.proveBlock(1)).hash, byOldValidators.hash);

  const trusted = readCheckpoint(checkpoint);
  const whole = await client.proveBlock(trusted.height);
  assert.equal(toHex(whole.checkpoint), toHex(checkpoint));
  assert.deepEqual((await verifyProof(client.genesis, whole.file, { checkpoint })).recoveries, []);
  const altered = (hash) => fromHex(toHex(checkpoint).replace(hash, times32('11')));
  await assert.rejects(verifyProof(client.genesis, whole.file, { checkpoint: altered(trusted.block) }), /contradicts/);
  await assert.rejects(connect(process.env.GATEWAY, { key, checkpoint: altered(trusted.chainId) }), {
    reason: 'WRONG_CHAIN',
  });
});

test('a gateway cannot swap the ledger, a schema or the subject of a proof', async () => {
  await lying(
    (url, honest) => (url.endsWith('genesis') ? Promise.resolve(Response.json({ encoded: v.genesis })) : honest()),
    () => assert.rejects(connect(process.env.GATEWAY, { key, chainId: client.chainId }), { reason: 'WRONG_CHAIN' }),
  );
  const misled = await connect(process.env.GATEWAY, { key, acceptRecoveries });
  misled.contracts.get('token').types.Issue.reverse();
  misled.contracts.get('later').types.Echo[0].type = 'long';
  assert.equal((await misled.schema('token')).types.Issue[0].name, 'symbol');
  assert.equal((await misled.call('later', 'Echo', { number: 4 })).receipt.result, 4);
  const [one, other] = [await give(1), await give(2)];
  await lying(
    (url, honest) => honest(url.replace(/01$/, '02').replace(/transactions.*/, `transactions/${other.id}`)),
    async () => {
      await assert.rejects(client.proveRow('grants', 'given', 1), /another key/);
      await assert.rejects(client.proveTransaction(one.id), /another transaction/);
    },
  );
});

test('a call whose answer is lost happens once', async () => {
  let lost = 0;
  const { receipt } = await lying(
    async (url, honest) => {
      const answer = await honest();
      if (url.endsWith('/transactions') && lost++ === 0) throw new TypeError('connection reset');
      return url.endsWith('/transactions') && lost === 2
        ? Response.json({ message: 'from a proxy' }, { status: 502 })
        : answer;
    },
    () => client.call('token', 'Issue', { symbol: 'ONCE', to: A.account, amount: 1 }),
  );
  assert.equal(await client.query('token', 'BalanceOf', { asset: receipt.result, account: A.account }), '1');
});
