import assert from 'node:assert/strict';
import test from 'node:test';
import { GENERATOR, ORDER, toPaddedHex } from '#ballot/group.js';
import { compareWithLedger, readLedgerProof, winnersOf } from '#ballot/verifier/ledger.js';
import { fromHex, readGenesis } from '#gateway/tallystick.js';
import { TRUST_VECTORS } from '../../../../../server/gateway/src/test/js/vectors.mjs';

/** Made by `FactorClaimTest` in Java. */
const PROOF =
  '007c631aa565c95ddbe7071d7a6fcdf63a05526eddcd3989058c7d535349d98d' +
  '0c994a457a377e6efcaece31a6f15e447eb9b8d6925b0a17313af5d315f0e117';

/** @param {bigint[]} numbers */
const multiples = (...numbers) => numbers.map((number) => GENERATOR.times(number));

/** A record and the rows that agree with it. */
function counted() {
  const questions = [{ question: 'Which?', answers: ['pool', 'trees'], min: 1, max: 1, blank: true }];
  const election = { uuid: 'id', name: 'Park', description: '', questions, fingerprint: 'print' };
  const figures = { credentials: 9, credentialList: 'list', isWeighted: false, ballots: 6, counted: 6, weight: 6 };
  const claims = [{ trustee: 2, key: GENERATOR.times(7n), alphas: multiples(2n, 3n), factors: multiples(14n, 21n) }];
  return {
    record: {
      ...figures,
      claims,
      election,
      trustees: [{ threshold: 2, size: 3 }],
      result: [[1, 3, 2]],
      lastEvent: 'last',
    },
    election: { fingerprint: 'print' },
    terms: {
      poll: 'id',
      name: 'Park',
      description: '',
      questions: [{ text: 'Which?', min: 1, max: 1, blank: true, budget: '100' }],
      options: [
        { question: 0, text: 'pool', cost: '90' },
        { question: 0, text: 'trees', cost: '20' },
      ],
      minTurnout: 6,
      trustees: ['a', 'b', 'c'],
      threshold: 2,
      credentials: { size: 9, hash: 'list' },
    },
    head: {
      phase: 'COUNTED',
      turnout: 6,
      lastEvent: { hash: 'last' },
      result: { questions: [{ blank: 1, votes: [3, 2], winners: [0] }], trustees: [2], proofs: [PROOF] },
    },
  };
}

/** @param {Record<string, unknown>} changes new values by their paths, such as `head.turnout` */
function compareAfter(changes) {
  /** @type {any} */
  const all = counted();
  for (const [path, value] of Object.entries(changes)) {
    const names = path.split('.');
    const parent = names.slice(0, -1).reduce((object, name) => object[name], all);
    parent[names[names.length - 1]] = value;
  }
  return compareWithLedger(all.record, all);
}

const UNCOUNTED = { 'record.claims': [], 'record.result': undefined, 'head.result': undefined };

test('the rows of a counted, an open and a void poll agree with their records', async () => {
  await compareAfter({});
  await compareAfter({ ...UNCOUNTED, 'head.phase': 'OPEN' });
  await compareAfter({ ...UNCOUNTED, 'head.phase': 'VOID', 'terms.minTurnout': 7 });
});

test('a record with another last event is not that of the ledger', async () => {
  await assert.rejects(compareAfter({ 'record.lastEvent': 'earlier' }), { reason: 'OTHER_RECORD' });
  await assert.rejects(compareAfter({ 'head.lastEvent': undefined }), { reason: 'OTHER_RECORD' });
});

test('a contract that shows anything else than its record says is found out', async () => {
  const lies = [
    { 'election.fingerprint': 'shown to voters' },
    { 'terms.name': 'Square' },
    { 'terms.options.0.text': 'trees' },
    { 'terms.questions.0.max': 2 },
    { 'terms.threshold': 3 },
    { 'terms.credentials.hash': 'longer' },
    { 'terms.credentials.size': 8 },
    { 'record.isWeighted': true },
    { 'record.counted': 5 },
    { 'head.turnout': 7 },
    { 'record.claims.0.factors': multiples(15n, 20n) },
    { 'head.result.trustees': [1] },
    { 'head.result.proofs': [] },
    { 'head.result.proofs.0': '' },
    { 'head.result.proofs.0': PROOF.slice(0, 64) + toPaddedHex(BigInt(`0x${PROOF.slice(64)}`) + ORDER) },
    { 'record.result': undefined, 'head.result': undefined, 'head.phase': 'VOID', 'terms.minTurnout': 7 },
    { 'head.result.questions.0.blank': 0 },
    { 'head.result.questions.0.votes': [2, 3] },
    { 'head.result.questions.0.winners': [1] },
    { 'head.phase': 'FAILED' },
    { 'terms.minTurnout': 7 },
    { 'record.result': undefined },
    { ...UNCOUNTED, 'head.phase': 'VOID' },
  ];
  for (const lie of lies) {
    await assert.rejects(compareAfter(lie), { reason: 'OTHER_FIGURES' }, JSON.stringify(lie));
  }
});

test('winners go by votes, then cost, then place; none has no votes or exceeds what is left', () => {
  assert.deepEqual(winnersOf([5, 5, 5, 4, 1, 0], [40n, 30n, 40n, 31n, 30n, 0n], 100n), [1, 0, 4]);
});

test('a proof that rests on the founder alone is read only if one signer is accepted', async () => {
  const [encoded, forged, current] = ['genesis', 'forged', 'trust.current'].map((name) => fromHex(TRUST_VECTORS[name]));
  const ledger = { genesis: await readGenesis(encoded), schema: /** @type {any} */ ({}) };
  for (const trust of [{}, { trust: current }]) {
    await assert.rejects(readLedgerProof(forged, { ...ledger, trust }), { reason: 'ONE_SIGNER' });
  }
  await assert.rejects(readLedgerProof(forged, { ...ledger, trust: { acceptOneSigner: true } }), /not about a poll/);
});
