import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { checkBallot } from '#ballot/ballot.js';
import { challengeOf } from '#ballot/claims.js';
import { deriveCredential } from '#ballot/codes.js';
import { compactHash, readElection } from '#ballot/election.js';
import { Element, GENERATOR, ORDER, mod, toPaddedHex } from '#ballot/group.js';
import { makeBallot } from '#ballot/maker.js';
import { CODE, PRIVATE_KEY, UUID, electionOf, question } from './fake-election.mjs';

const PUBLISHED = `${process.env.TALLYSTICK_VECTORS}/belenios`;

const ELECTION = await electionOf(question(2, 1, 1, true), question(2, 0, 2));
const VOTES = [
  [0, 1, 0],
  [1, 1],
];
const BALLOT = await makeBallot(ELECTION, CODE, VOTES);

/**
 * The ballot after a change, with a right signature.
 * @param {(message: any) => void} change
 */
async function signedAfter(change) {
  const { signature, ...message } = JSON.parse(BALLOT.json);
  change(message);
  const hash = await compactHash(JSON.stringify(message));
  const challenge = await challengeOf(`sig|${hash}`, [GENERATOR]);
  const response = mod(1n - (await deriveCredential(UUID, CODE)).secret * challenge);
  const proof = { challenge: String(challenge), response: String(response) };
  return JSON.stringify({ ...message, signature: { hash, proof } });
}

test('every vote gives a valid ballot that holds it, by the same work and in the same size', async (t) => {
  const operations = /** @type {const} */ (['times', 'plus']).map(
    (name) => t.mock.method(Element.prototype, name).mock,
  );
  const efforts = new Set();
  for (const votes of [
    VOTES,
    [
      [1, 0, 0],
      [0, 0],
    ],
    [
      [0, 0, 1],
      [0, 1],
    ],
  ]) {
    operations.forEach((operation) => operation.resetCalls());
    const { json, bytes, tracker } = await makeBallot(ELECTION, CODE, votes);
    efforts.add(String([bytes.length, ...operations.map((operation) => operation.callCount())]));

    const checked = await checkBallot(ELECTION, json);
    assert.equal(checked.tracker, tracker);
    checked.choices.flat().forEach(({ alpha, beta }, place) => {
      assert.ok(beta.minus(alpha.times(PRIVATE_KEY)).equals(GENERATOR.times(BigInt(votes.flat()[place]))));
    });
  }
  assert.equal(efforts.size, 1);
});

test('no element or scalar occurs twice in two ballots of one vote, except the credential', async () => {
  const again = await makeBallot(ELECTION, CODE, VOTES);
  const words = Buffer.concat([BALLOT.bytes, again.bytes]).toString('hex').match(/.{64}/g) ?? [];
  assert.equal(new Set(words).size, words.length - 1);
});

test('the bytes are the elements and scalars of the JSON, in its order', () => {
  const fields = [...BALLOT.json.matchAll(/"(credential|alpha|beta)":"(\w+)"|"(?:challenge|response)":"(\d+)"/g)];
  const words = fields.map(([, , element, scalar]) => element ?? toPaddedHex(BigInt(scalar)));
  assert.equal(Buffer.from(BALLOT.bytes).toString('hex'), words.join(''));
});

test('a vote that its question does not allow is not encrypted', async () => {
  for (const vote of [
    [1, 1, 0],
    [0, 1, 1],
    [0, 0, 0],
    [0, 2, -1],
    [0, 1],
  ]) {
    await assert.rejects(makeBallot(ELECTION, CODE, [vote, VOTES[1]]), { reason: 'MALFORMED' });
  }
  await assert.rejects(makeBallot(ELECTION, CODE, [VOTES[0]]), { reason: 'MALFORMED' });
});

test('a false ballot is rejected for its fault', async () => {
  const unsigned = JSON.parse(BALLOT.json);
  unsigned.signature.proof.response = '1';
  const plusOrder = (/** @type {any} */ proof) =>
    Object.assign(proof, { response: `${BigInt(proof.response) + ORDER}` });
  /** @type {[string | Promise<string>, string][]} */
  const cases = [
    [`${BALLOT.json} `, 'MALFORMED'],
    [JSON.stringify(unsigned), 'SIGNATURE'],
    [signedAfter((message) => Object.assign(message, { election_hash: 'x' })), 'OTHER_ELECTION'],
    [signedAfter(({ answers }) => answers.pop()), 'MALFORMED'],
    [signedAfter(({ answers }) => answers[1].overall_proof.pop()), 'MALFORMED'],
    [signedAfter(({ answers }) => plusOrder(answers[0].overall_proof[0])), 'SCALAR'],
    [signedAfter(({ answers }) => Object.assign(answers[0].choices[0], { beta: '00'.repeat(32) })), 'POINT'],
    [signedAfter(({ answers }) => answers[0].individual_proofs[0].reverse()), 'CHOICE_PROOF'],
    [signedAfter(({ answers }) => answers[0].overall_proof.reverse()), 'OVERALL_PROOF'],
    [signedAfter(({ answers }) => answers[0].blank_proof.reverse()), 'BLANK_PROOF'],
  ];
  for (const [json, reason] of cases) {
    await assert.rejects(checkBallot(ELECTION, await json), { reason });
  }
});

test('a ballot of belenios-tool is valid, and of one of its codes', { skip: !existsSync(PUBLISHED) }, async () => {
  const archive = readFileSync(`${PUBLISHED}/valid-referendum.bel`, 'utf8');
  const entry = (/** @type {string} */ start) => archive.slice(archive.indexOf(start)).split('\0')[0];
  const election = await readElection(Buffer.from(entry('{"version":1,"description"')));
  const codes = Object.values(JSON.parse(readFileSync(`${PUBLISHED}/referendum-secrets/codes.json`, 'utf8')));
  const derived = await Promise.all(codes.map((code) => deriveCredential(election.uuid, code)));
  const { credential } = await checkBallot(election, entry('{"election_uuid"'));
  assert.ok(derived.some((candidate) => candidate.credential === credential));
});
