// The expensive part of verification: all credentials and ballots. It is partitioned into shares for web workers.
import { LedgerError } from '../../../js/client/errors.js';
import { checkBallot } from '../ballot.js';
import { encodeCiphertexts } from '../claims.js';
import { choiceCount, readElection } from '../election.js';
import { IDENTITY } from '../group.js';
import { readAgain } from './archive.js';
import { decodeKey } from './elements.js';

/** @import { Choice } from '../ballot.js' */
/** @import { Ciphertext } from '../claims.js' */
/** @import { Election } from '../election.js' */
/** @import { Element } from '../group.js' */
/** @import { CastBallot, PollRecord } from './record.js' */

/**
 * Plain data, which can be sent to a worker.
 * @typedef {object} Share
 * @property {Blob} file
 * @property {Uint8Array} electionBytes
 * @property {string[]} credentials
 * @property {CastBallot[]} ballots
 */

/** @typedef {{credentials: number, ballots: number}} Checked how many more have been checked */

/** @typedef {(share: Share, onChecked: (checked: Checked) => void, signal?: AbortSignal) => Promise<Ciphertext[]>} ShareChecker */

const CREDENTIALS_A_STEP = 50;

/**
 * @template Item
 * @param {Item[]} items
 * @param {number} place
 * @param {number} count
 */
function partOf(items, place, count) {
  return items.slice(Math.floor((items.length * place) / count), Math.floor((items.length * (place + 1)) / count));
}

/**
 * @param {Blob} file
 * @param {PollRecord} record
 * @param {number} count
 * @returns {Share[]} of about equal size, in the order of the file
 */
export function sharesOf(file, { setup: { electionBytes, weights }, ballots }, count) {
  const credentials = [...weights.keys()];
  return Array.from({ length: count }, (_, place) => ({
    file,
    electionBytes,
    credentials: partOf(credentials, place, count),
    ballots: partOf(ballots, place, count),
  }));
}

/**
 * Returns an empty tally with one sum per choice across all questions.
 * @param {Election} election
 * @returns {Choice[]}
 */
export function emptySums({ questions }) {
  return questions.flatMap((question) => Array(choiceCount(question)).fill({ alpha: IDENTITY, beta: IDENTITY }));
}

/**
 * @param {Choice[]} sums
 * @param {Choice[]} choices
 * @param {number} [weight]
 * @returns {Choice[]}
 */
export function addChoices(sums, choices, weight = 1) {
  const weighted = (/** @type {Element} */ element) => (weight === 1 ? element : element.times(BigInt(weight)));
  return sums.map(({ alpha, beta }, place) => ({
    alpha: alpha.plus(weighted(choices[place].alpha)),
    beta: beta.plus(weighted(choices[place].beta)),
  }));
}

/** Yields to the event loop for rendering and input. Unlike a timer, this is not throttled in a hidden tab. */
function giveWay() {
  return crypto.subtle.digest('SHA-256', new Uint8Array());
}

/**
 * @param {Election} election
 * @param {Blob} file
 * @param {CastBallot} ballot
 */
async function checkedChoices(election, file, ballot) {
  try {
    return (await checkBallot(election, await readAgain(file, ballot))).choices.flat();
  } catch (error) {
    throw error instanceof LedgerError
      ? new LedgerError(error.reason, `ballot ${ballot.number}: ${error.message}`)
      : error;
  }
}

/**
 * Verifies a batch of ballots on the calling thread and returns the sum of those that count.
 * @type {ShareChecker}
 */
export async function checkShare({ file, electionBytes, credentials, ballots }, onChecked, signal) {
  for (let from = 0; from < credentials.length; from += CREDENTIALS_A_STEP) {
    const step = credentials.slice(from, from + CREDENTIALS_A_STEP);
    step.forEach((credential) => decodeKey(credential, 'CREDENTIAL_LIST'));
    onChecked({ credentials: step.length, ballots: 0 });
    await giveWay();
    signal?.throwIfAborted();
  }
  const election = await readElection(electionBytes);
  let sums = emptySums(election);
  for (const ballot of ballots) {
    sums = addChoices(sums, await checkedChoices(election, file, ballot), ballot.weight);
    onChecked({ credentials: 0, ballots: 1 });
    signal?.throwIfAborted();
  }
  return encodeCiphertexts(sums);
}
