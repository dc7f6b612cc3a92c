// Creates a voter's ballot. Every vote performs the same group operations, and yields the same number of bytes.
import { check } from '../../js/client/errors.js';
import { ballotBytes, ballotJson, signedHash } from './ballot.js';
import { challengeOf, challengeOfEncoded, claimsOf, encodeCiphertexts, summedChoices } from './claims.js';
import { deriveCredential } from './codes.js';
import { choiceCount, compactHash } from './election.js';
import { GENERATOR, mod, randomScalar } from './group.js';

/** @import { Answer, Proof } from './ballot.js' */
/** @import { Ciphertext, Claim } from './claims.js' */
/** @import { Election, Question } from './election.js' */

/** @typedef {number[]} Vote 0 or 1 for each choice of a question; the blank one comes first if there is one */

/** @typedef {{value: number, randomness: bigint}} Opening the secrets of a ciphertext */

/**
 * @typedef {object} SealedBallot
 * @property {string} credential
 * @property {string} tracker
 * @property {string} json
 * @property {Uint8Array<ArrayBuffer>} bytes what a relay takes
 */

/**
 * @param {Question} question
 * @param {Vote} vote
 */
export function isAllowedVote(question, vote) {
  if (vote.length !== choiceCount(question) || !vote.every((value) => value === 0 || value === 1)) {
    return false;
  }
  const chosen = summedChoices(question, vote).filter(Boolean).length;
  return question.blank && vote[0] === 1 ? chosen === 0 : chosen >= question.min && chosen <= question.max;
}

/**
 * The pair (r·G, r·key), which encrypts 0.
 * @param {Election} election
 * @param {bigint} randomness r
 */
function encryptZero({ key }, randomness) {
  return { alpha: GENERATOR.times(randomness), beta: key.times(randomness) };
}

/**
 * The pair (r·G, r·key + m·G).
 * @param {Election} election
 * @param {bigint} randomness r
 * @param {bigint} message m
 */
function encrypt(election, randomness, message) {
  const { alpha, beta } = encryptZero(election, randomness);
  return { alpha, beta: beta.plus(GENERATOR.times(message)) };
}

/**
 * Encrypts 0 or 1, saving one multiplication. Always computes both results.
 * @param {Election} election
 * @param {Opening} opening
 */
function encryptChoice(election, { value, randomness }) {
  const { alpha, beta } = encryptZero(election, randomness);
  return { alpha, beta: [beta, beta.plus(GENERATOR)][value] };
}

/**
 * The prover knows what each ciphertext holds, so the true case and the simulated ones share one formula: with a random
 * w and challenge c, the commitments encrypt (held − claimed)·c with w, and the response is w − r·c. That is distributed
 * as in the specification. In a true case the commitments do not depend on c, so its challenge can be set afterwards.
 * Exactly one case of each claim is treated as true, so the work is the same for every vote.
 * @param {Election} election
 * @param {Opening[]} parts
 * @param {Claim} claim
 */
function beginProof(election, parts, { context, cases }) {
  const drafts = cases.map(({ part, value }) => ({
    randomness: parts[part].randomness,
    error: BigInt(parts[part].value - value),
    nonce: randomScalar(),
    challenge: randomScalar(),
  }));
  const trueCase = drafts.map(({ error }) => error).lastIndexOf(0n);
  const commitments = drafts.map(({ nonce, error, challenge }, index) =>
    index === trueCase ? encryptZero(election, nonce) : encrypt(election, nonce, error * challenge),
  );

  /**
   * @param {Ciphertext[]} encoded the commitments
   * @returns {Promise<Proof[]>}
   */
  async function finish(encoded) {
    const texts = encoded.flatMap(({ alpha, beta }) => [alpha, beta]);
    const missing = drafts.reduce((rest, { challenge }) => rest - challenge, await challengeOfEncoded(context, texts));
    return drafts.map((draft, index) => {
      const challenge = mod(draft.challenge + missing * BigInt(index === trueCase));
      return { challenge, response: mod(draft.nonce - draft.randomness * challenge) };
    });
  }
  return { commitments, finish };
}

/**
 * Proves all claims together, so that one inversion encodes their commitments.
 * @param {Election} election
 * @param {Opening[]} parts
 * @param {Claim[]} claims
 */
function prove(election, parts, claims) {
  const begun = claims.map((claim) => beginProof(election, parts, claim));
  const encoded = encodeCiphertexts(begun.flatMap(({ commitments }) => commitments));
  return Promise.all(begun.map(({ commitments, finish }) => finish(encoded.splice(0, commitments.length))));
}

/**
 * @param {Election} election
 * @param {string} credential
 * @param {Question} question
 * @param {Vote} vote
 * @returns {Promise<Answer>}
 */
async function makeAnswer(election, credential, question, vote) {
  const choices = vote.map((value) => ({ value, randomness: randomScalar() }));
  const sum = summedChoices(question, choices).reduce((first, second) => ({
    value: first.value + second.value,
    randomness: first.randomness + second.randomness,
  }));
  const encrypted = encodeCiphertexts([
    ...choices.map((choice) => encryptChoice(election, choice)),
    encrypt(election, sum.randomness, BigInt(sum.value)),
  ]);
  const proofs = await prove(election, [...choices, sum], claimsOf(election, credential, question, encrypted));
  return { choices: encrypted.slice(0, choices.length), proofs };
}

/**
 * Encrypts, proves and signs a ballot. The randomness is discarded, so even its creator cannot recover the votes from
 * it.
 * @param {Election} election
 * @param {string} code as `parseVoterCode` gives it
 * @param {Vote[]} votes one for each question
 * @returns {Promise<SealedBallot>}
 * @throws {LedgerError} MALFORMED unless the questions allow the votes
 */
export async function makeBallot(election, code, votes) {
  const { uuid, questions } = election;
  const isAllowed = (/** @type {Vote} */ vote, /** @type {number} */ index) => isAllowedVote(questions[index], vote);
  check(votes.length === questions.length && votes.every(isAllowed), 'the questions do not allow these votes');
  const { secret, credential } = await deriveCredential(uuid, code);
  const answers = [];
  for (const [index, question] of questions.entries()) {
    answers.push(await makeAnswer(election, credential, question, votes[index]));
  }

  const nonce = randomScalar();
  const hash = await signedHash(election, { credential, answers });
  const challenge = await challengeOf(`sig|${hash}`, [GENERATOR.times(nonce)]);
  const ballot = { credential, answers, signature: { challenge, response: mod(nonce - secret * challenge) } };
  const json = await ballotJson(election, ballot);
  return { credential, tracker: await compactHash(json), json, bytes: ballotBytes(ballot) };
}
