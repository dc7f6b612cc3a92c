// A ballot, its two encodings, and its verification. Belenios hashes the JSON; the relay and the ledger take the bytes.
import { fromHex } from '../../js/client/bytes.js';
import { check } from '../../js/client/errors.js';
import { challengeOf, claimsOf, encodeCiphertexts, summedChoices } from './claims.js';
import { choiceCount, compactHash, parseObject } from './election.js';
import { Element, GENERATOR, mod, parseScalar, sumOf, toPaddedHex } from './group.js';

/** @import { Ciphertext, Claim } from './claims.js' */
/** @import { Election, Question } from './election.js' */

/** @typedef {{challenge: bigint, response: bigint}} Proof */
/** @typedef {{alpha: Element, beta: Element}} Choice */

/**
 * @typedef {object} Answer
 * @property {Ciphertext[]} choices
 * @property {Proof[][]} proofs for each claim of `claimsOf`, one for each of its cases
 */

/** @typedef {{credential: string, answers: Answer[]}} UnsignedBallot */
/** @typedef {UnsignedBallot & {signature: Proof}} Ballot */

/** @param {Proof} proof */
function proofMessage({ challenge, response }) {
  return { challenge: String(challenge), response: String(response) };
}

/** @param {Answer} answer */
function answerMessage({ choices, proofs }) {
  const written = proofs.map((cases) => cases.map(proofMessage));
  const [overall, blank] = written.slice(choices.length);
  return { choices, individual_proofs: written.slice(0, choices.length), overall_proof: overall, blank_proof: blank };
}

/**
 * @param {Election} election
 * @param {UnsignedBallot} ballot
 */
function unsignedMessage({ uuid, fingerprint }, { credential, answers }) {
  return { election_uuid: uuid, election_hash: fingerprint, credential, answers: answers.map(answerMessage) };
}

/**
 * The hash that a voter signs.
 * @param {Election} election
 * @param {UnsignedBallot} ballot
 */
export function signedHash(election, ballot) {
  return compactHash(JSON.stringify(unsignedMessage(election, ballot)));
}

/**
 * @param {Election} election
 * @param {Ballot} ballot
 * @returns {Promise<string>} the one JSON form of a ballot; its `compactHash` is the tracker
 */
export async function ballotJson(election, ballot) {
  const signature = { hash: await signedHash(election, ballot), proof: proofMessage(ballot.signature) };
  return JSON.stringify({ ...unsignedMessage(election, ballot), signature });
}

/**
 * @param {Ballot} ballot
 * @returns {Uint8Array<ArrayBuffer>} its elements and scalars in the order of the JSON, 32 big-endian bytes each
 */
export function ballotBytes({ credential, answers, signature }) {
  const ofProof = (/** @type {Proof} */ { challenge, response }) => toPaddedHex(challenge) + toPaddedHex(response);
  const ofAnswers = answers.flatMap(({ choices, proofs }) => [
    ...choices.map(({ alpha, beta }) => alpha + beta),
    ...proofs.flat().map(ofProof),
  ]);
  return fromHex([credential, ...ofAnswers, ofProof(signature)].join(''));
}

/**
 * @param {unknown} list
 * @param {number} length
 * @returns {any[]}
 */
function listOf(list, length) {
  check(Array.isArray(list) && list.length === length, 'a ballot does not have the shape of the questions');
  return list;
}

/** @param {any} message */
function readProof(message) {
  return { challenge: parseScalar(message?.challenge), response: parseScalar(message?.response) };
}

/**
 * @param {Question} question
 * @param {any} message
 * @returns {Answer}
 */
function readAnswer(question, message) {
  const { min, max, blank } = question;
  const count = choiceCount(question);
  const proofs = [
    ...listOf(message?.individual_proofs, count).map((cases) => listOf(cases, 2)),
    listOf(message.overall_proof, max - min + (blank ? 2 : 1)),
    ...(blank ? [listOf(message.blank_proof, 2)] : []),
  ];
  return {
    choices: listOf(message.choices, count).map((choice) => ({ alpha: choice?.alpha, beta: choice?.beta })),
    proofs: proofs.map((cases) => cases.map(readProof)),
  };
}

/**
 * @param {Election} election
 * @param {string} json
 * @returns {Promise<Ballot>} with elements that are not checked yet
 */
async function readBallot(election, json) {
  const { election_uuid: uuid, election_hash: fingerprint, credential, answers, signature } = parseObject(json);
  const isOfElection = uuid === election.uuid && fingerprint === election.fingerprint;
  check(isOfElection, 'a ballot belongs to another election', 'OTHER_ELECTION');
  const messages = listOf(answers, election.questions.length);
  return {
    credential,
    answers: election.questions.map((question, index) => readAnswer(question, messages[index])),
    signature: readProof(signature?.proof),
  };
}

/**
 * @param {Election} election
 * @param {Choice[]} parts
 * @param {Claim} claim
 * @param {Proof[]} proofs
 */
async function holds({ key }, parts, { context, cases }, proofs) {
  const commitments = cases.flatMap(({ part, value }, index) => {
    const { alpha, beta } = parts[part];
    const { challenge, response } = proofs[index];
    const withValue = key.times(response).plus(beta.times(challenge));
    return [
      GENERATOR.times(response).plus(alpha.times(challenge)),
      value === 0 ? withValue : withValue.minus(GENERATOR.times(BigInt(value) * challenge)),
    ];
  });
  const total = proofs.reduce((sum, { challenge }) => mod(sum + challenge), 0n);
  return total === (await challengeOf(context, commitments));
}

/**
 * @param {Election} election
 * @param {string} credential
 * @param {Question} question
 * @param {Answer} answer
 * @param {Choice[]} choices of the answer, decoded
 */
async function checkProofs(election, credential, question, answer, choices) {
  const summed = summedChoices(question, choices);
  const sum = { alpha: sumOf(summed.map(({ alpha }) => alpha)), beta: sumOf(summed.map(({ beta }) => beta)) };
  const claims = claimsOf(election, credential, question, [...answer.choices, ...encodeCiphertexts([sum])]);
  for (const [index, claim] of claims.entries()) {
    const isProved = await holds(election, [...choices, sum], claim, answer.proofs[index]);
    check(isProved, 'a proof in a ballot is wrong', claim.fault);
  }
}

/**
 * Fully verifies a ballot, except for whether its credential is listed and unused.
 * @param {Election} election
 * @param {string} json
 * @returns {Promise<{credential: string, tracker: string, choices: Choice[][]}>} the choices of each question
 * @throws {LedgerError} with the name of a `PollFault` as its reason
 */
export async function checkBallot(election, json) {
  const ballot = await readBallot(election, json);
  const { credential, answers, signature } = ballot;
  const signer = Element.decode(credential);
  check(!signer.isIdentity, 'the credential of a ballot is the identity', 'POINT');
  const choices = answers.map((answer) =>
    answer.choices.map(({ alpha, beta }) => ({ alpha: Element.decode(alpha), beta: Element.decode(beta) })),
  );
  check((await ballotJson(election, ballot)) === json, 'a ballot is not in its one form');

  const commitment = GENERATOR.times(signature.response).plus(signer.times(signature.challenge));
  const challenge = await challengeOf(`sig|${await signedHash(election, ballot)}`, [commitment]);
  check(challenge === signature.challenge, 'the signature of a ballot is wrong', 'SIGNATURE');

  for (const [index, question] of election.questions.entries()) {
    await checkProofs(election, credential, question, answers[index], choices[index]);
  }
  return { credential, tracker: await compactHash(json), choices };
}
