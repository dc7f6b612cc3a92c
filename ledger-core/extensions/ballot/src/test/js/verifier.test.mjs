import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import test from 'node:test';
import { verifyRecord } from '#ballot/verifier/verify.js';
import { LedgerError } from '#gateway/tallystick.js';
import { FORGERIES, SAMPLE, forge, tarHeader } from './forger.mjs';

/** @import { Progress, VerifyOptions } from '#ballot/verifier/verify.js' */

const PUBLISHED = `${process.env.TALLYSTICK_VECTORS}/belenios`;

const FAULT_OF_VECTOR = {
  'bad-signature.bel': 'SIGNATURE',
  'bad-unlisted-credential.bel': 'UNLISTED_CREDENTIAL',
  'bad-hundred-votes.bel': 'CHOICE_PROOF',
  'bad-too-many-choices.bel': 'OVERALL_PROOF',
  'bad-blank-and-choice.bel': 'BLANK_PROOF',
  'bad-copied-answers.bel': 'CHOICE_PROOF',
  'bad-other-election.bel': 'CHOICE_PROOF',
  'bad-small-subgroup.bel': 'POINT',
  'bad-scalar-plus-order.bel': 'SCALAR',
  'bad-not-canonical.bel': 'MALFORMED',
  'bad-replayed-ballot.bel': 'REPLAY',
  'bad-ballot-left-out.bel': 'TALLY',
  'bad-ballot-after-end.bel': 'ORDER',
  'bad-result.bel': 'RESULT',
  'bad-two-decryptions.bel': 'TOO_FEW_DECRYPTIONS',
  'bad-forged-factor.bel': 'RESULT',
  'bad-election-key.bel': 'ELECTION_KEY',
  'bad-identity-credential.bel': 'CREDENTIAL_LIST',
};

/** @param {Uint8Array[]} parts */
function blobOf(...parts) {
  return new Blob(parts.map((part) => new Uint8Array(part)));
}

/**
 * @param {Blob} file
 * @param {VerifyOptions} [options]
 */
function verdictOn(file, options) {
  return verifyRecord(file, options).then(
    () => 'VALID',
    (error) => (error instanceof LedgerError ? error.reason : Promise.reject(error)),
  );
}

test(
  'each published record gets its result, or is rejected for its own fault',
  { skip: !existsSync(PUBLISHED) },
  async () => {
    const expected = JSON.parse(readFileSync(`${PUBLISHED}/expected.json`, 'utf8'));
    for (const [name, { valid, result }] of Object.entries(expected)) {
      const file = blobOf(readFileSync(`${PUBLISHED}/${name}`));
      const found = valid ? (await verifyRecord(file)).result : await verdictOn(file);
      assert.deepEqual(found, valid ? result : Reflect.get(FAULT_OF_VECTOR, name), name);
    }
  },
);

test('each forgery gets the verdict that Java gives it', async () => {
  const disagreements = [];
  for (const line of FORGERIES) {
    const { verdict, file } = forge(line);
    const found = await verdictOn(file);
    disagreements.push(...(found === verdict ? [] : [`${found}, not ${line}`]));
  }
  assert.deepEqual(disagreements, []);
});

test('weights and second votes count rightly, also in more shares than there are ballots', async () => {
  /** @type {Progress[]} */
  const progress = [];
  const record = await verifyRecord(blobOf(SAMPLE), { shares: 5, onProgress: (step) => progress.push(step) });
  const { result, credentials, ballots, counted, weight, trustees } = record;
  assert.deepEqual(result, [[0, 5, 3]]);
  assert.deepEqual({ credentials, ballots, counted, weight }, { credentials: 4, ballots: 3, counted: 2, weight: 8 });
  assert.deepEqual(trustees, [
    { threshold: 1, size: 1 },
    { threshold: 2, size: 3 },
  ]);
  assert.deepEqual(progress.at(-2), { step: 'BALLOTS', done: 3, total: 3 });
});

test('a fault in any share rejects the record, and names the ballot', async () => {
  const { file } = forge('SIGNATURE | 0-10 | 9 | "\\d+"}}}$ | "1"}}}');
  await assert.rejects(verifyRecord(file, { shares: 3 }), { reason: 'SIGNATURE', message: /^ballot 3: / });
});

test('no byte of a header, of a content or of its padding can change', async () => {
  for (let place = 1024; place < 2048; place += 7) {
    const changed = Uint8Array.from(SAMPLE);
    changed[place] ^= 1;
    assert.equal(await verdictOn(blobOf(changed)), 'ARCHIVE', `byte ${place}`);
  }
});

test('a file that is empty, cut or continued is no archive, and a huge entry is not read', async () => {
  const files = [
    blobOf(),
    blobOf(SAMPLE.subarray(0, -1)),
    blobOf(SAMPLE.subarray(1024)),
    blobOf(SAMPLE, new Uint8Array(1024)),
  ];
  for (const file of files) {
    assert.equal(await verdictOn(file), 'ARCHIVE');
  }
  assert.equal(await verdictOn(blobOf(tarHeader('BELENIOS', 2 ** 32))), 'TOO_LARGE');
});

test('entries can lie across the pieces in which a file is read, and a message has a bound', async () => {
  const withName = (/** @type {number} */ length) => forge(`- | 0-4 | 0 | Weights | ${'x'.repeat(length)}`).file;
  assert.equal(await verdictOn(withName((4 << 20) - 4_000)), 'VALID');
  assert.equal(await verdictOn(withName(4 << 20)), 'TOO_LARGE');
});

test('a verification that is stopped gives no verdict', async () => {
  for (const stopAt of ['READING', 'BALLOTS', 'COUNT']) {
    const stop = new AbortController();
    const onProgress = (/** @type {Progress} */ { step }) => step === stopAt && stop.abort();
    await assert.rejects(verifyRecord(blobOf(SAMPLE), { signal: stop.signal, onProgress }), { name: 'AbortError' });
  }
});
