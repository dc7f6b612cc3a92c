// Verifies a poll's record (a Belenios `.bel` file) offline, trusting nothing in the file. This is a second
// implementation of `PollVerifier` and returns the same verdicts. See docs/features/polls.md for the checks.
import { Element } from '../group.js';
import { checkCount } from './count.js';
import { PollRecord } from './record.js';
import { addChoices, checkShare, emptySums, sharesOf } from './shares.js';
import { checkTrustees } from './trustees.js';

/** @import { Choice } from '../ballot.js' */
/** @import { Election } from '../election.js' */
/** @import { FactorClaim } from './factors.js' */
/** @import { Checked, ShareChecker } from './shares.js' */

/**
 * The result of verifying a valid record.
 * @typedef {object} VerifiedRecord
 * @property {Election} election
 * @property {number} credentials how many are listed
 * @property {string} credentialList the hash of their list
 * @property {boolean} isWeighted whether any of them has another weight than 1
 * @property {number} ballots all, also those that a later one of the same credential has replaced
 * @property {number} counted the ballots that count
 * @property {number} weight of those together; their number, unless credentials have weights
 * @property {{threshold: number, size: number}[]} trustees the groups that must all decrypt
 * @property {FactorClaim[]} claims of those that have decrypted. Only `compareWithLedger` shows that they are true
 * @property {number[][] | undefined} result the count for each choice of each question; absent if the record ends earlier
 * @property {string} lastEvent the hash that fixes the whole record
 */

/**
 * @typedef {object} Progress
 * @property {'READING' | 'CREDENTIALS' | 'BALLOTS' | 'COUNT'} step
 * @property {number} done
 * @property {number} total
 */

/**
 * @typedef {object} VerifyOptions
 * @property {(progress: Progress) => void} [onProgress] is called often
 * @property {AbortSignal} [signal] ends the verification
 * @property {ShareChecker} [checker] such as `checkInWorker`; the calling thread by default
 * @property {number} [shares] how many parts of the work the checker gets at once; 1 by default
 */

/**
 * @param {PollRecord} record
 * @param {(progress: Progress) => void} onProgress
 * @returns {(checked: Checked) => void}
 */
function counter({ setup: { weights }, ballots }, onProgress) {
  const done = { credentials: 0, ballots: 0 };
  return (checked) => {
    done.credentials += checked.credentials;
    done.ballots += checked.ballots;
    onProgress(
      done.credentials < weights.size
        ? { step: 'CREDENTIALS', done: done.credentials, total: weights.size }
        : { step: 'BALLOTS', done: done.ballots, total: ballots.length },
    );
  };
}

/**
 * @param {Blob} file
 * @param {PollRecord} record
 * @param {VerifyOptions} options
 * @returns {Promise<Choice[]>} the sums of the ballots that count
 */
async function checkAllShares(file, record, { onProgress = () => {}, signal, checker = checkShare, shares = 1 }) {
  const ended = new AbortController();
  const end = () => ended.abort(signal?.reason);
  signal?.throwIfAborted();
  signal?.addEventListener('abort', end);
  const onChecked = counter(record, onProgress);
  const running = sharesOf(file, record, shares).map((share) => checker(share, onChecked, ended.signal));
  running.forEach((share) => share.catch(() => undefined)); // only the first fault in the file's order is thrown
  try {
    let sums = emptySums(record.setup.election);
    for (const share of running) {
      const ofShare = (await share).map(({ alpha, beta }) => ({
        alpha: Element.decode(alpha),
        beta: Element.decode(beta),
      }));
      sums = addChoices(sums, ofShare);
    }
    return sums;
  } finally {
    signal?.removeEventListener('abort', end);
    end();
  }
}

/**
 * @param {Blob} file is read in pieces, twice
 * @param {VerifyOptions} [options]
 * @returns {Promise<VerifiedRecord>}
 * @throws {LedgerError} whose reason is the name of a `PollFault`; UNSUPPORTED and TOO_LARGE leave open whether the
 *   record is valid. Any other error says nothing about the record.
 */
export async function verifyRecord(file, options = {}) {
  const { onProgress, signal } = options;
  const record = await PollRecord.read(file, (done) => {
    signal?.throwIfAborted();
    onProgress?.({ step: 'READING', done, total: file.size });
  });
  const { setup, ballots, counted, weight, result, lastEvent } = record;
  const holders = await checkTrustees(setup);
  const sums = await checkAllShares(file, record, options);
  onProgress?.({ step: 'COUNT', done: 0, total: 1 });
  const claims = await checkCount(record, holders, sums);
  signal?.throwIfAborted();
  return {
    election: setup.election,
    credentials: setup.weights.size,
    credentialList: setup.credentialList,
    isWeighted: [...setup.weights.values()].some((ofCredential) => ofCredential !== 1),
    ballots: ballots.length,
    counted: counted.size,
    weight,
    trustees: holders.map(({ threshold, verificationKeys }) => ({ threshold, size: verificationKeys.length })),
    claims,
    result,
    lastEvent: lastEvent.hash,
  };
}
