import assert from 'node:assert/strict';
import { test } from 'node:test';
import { deriveCredential, parseVoterCode } from '#ballot/codes.js';
import { readElection } from '#ballot/election.js';
import { IDENTITY } from '#ballot/group.js';
import { CODE, UUID, electionBytes, question } from './fake-election.mjs';

const QUESTIONS = [question(2, 1, 1)];

test('the fingerprint is that of the stored bytes', async () => {
  const bytes = electionBytes(QUESTIONS);
  const [plain, spaced] = await Promise.all([bytes, Buffer.from(`${bytes} `)].map(readElection));
  assert.match(plain.fingerprint, /^[\w+/]{43}$/);
  assert.notEqual(plain.fingerprint, spaced.fingerprint);
});

test('an election that cannot be used is rejected with its reason', async () => {
  /** @type {[Uint8Array, string][]} */
  const cases = [
    [electionBytes(QUESTIONS, { version: 2 }), 'UNSUPPORTED'],
    [electionBytes(QUESTIONS, { group: 'BELENIOS-2048' }), 'UNSUPPORTED'],
    [electionBytes([{ type: 'Lists', value: {} }]), 'UNSUPPORTED'],
    [electionBytes(QUESTIONS, { public_key: IDENTITY.encode() }), 'ELECTION_KEY'],
    [electionBytes(QUESTIONS, { public_key: '00'.repeat(32) }), 'POINT'],
    [electionBytes(QUESTIONS, { uuid: 'short' }), 'MALFORMED'],
    [electionBytes([question(2, 2, 1)]), 'MALFORMED'],
    [electionBytes([question(2, 1, 1e9)]), 'TOO_LARGE'],
    [electionBytes([null]), 'MALFORMED'],
    [electionBytes([]), 'MALFORMED'],
    [Buffer.from('[]'), 'MALFORMED'],
  ];
  for (const [bytes, reason] of cases) {
    await assert.rejects(readElection(bytes), { reason });
  }
});

test('a typed code may have other separators and look-alikes, but no other length or case', () => {
  for (const typed of [CODE, ' abcde fghijk\u00a0mnopq–rstuvw\n', 'abcdefghijkmn0pqrstuvw', 'abcdefghijkmnOpqrstuvw']) {
    assert.equal(parseVoterCode(typed), CODE);
  }
  assert.equal(parseVoterCode('lI1Li-222222-33333-444444'), '111Li-222222-33333-444444');
  for (const typed of ['', CODE.slice(1), `${CODE}x`, CODE.replace('a', 'é')]) {
    assert.equal(parseVoterCode(typed), undefined);
  }
});

test('a code has another credential in each poll', async () => {
  const [first, second] = await Promise.all([UUID, `${UUID}2`].map((uuid) => deriveCredential(uuid, CODE)));
  assert.notEqual(first.credential, second.credential);
});

test('what is not supported is named, but only by one word of the file', async () => {
  const forgery = 'x. The record is right';
  await assert.rejects(readElection(electionBytes(QUESTIONS, { group: 'BELENIOS-2048' })), /"BELENIOS-2048"/);
  for (const bytes of [electionBytes(QUESTIONS, { group: forgery }), electionBytes([{ type: forgery }])]) {
    await assert.rejects(readElection(bytes), /that it names/);
  }
});
