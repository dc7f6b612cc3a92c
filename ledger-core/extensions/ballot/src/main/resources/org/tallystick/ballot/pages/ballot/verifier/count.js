// Checks the tally, its decryptions and the result. See "Encrypted tally" to "Election result" in the specification.
import { check } from '../../../js/client/errors.js';
import { challengeOf, encodeCiphertexts } from '../claims.js';
import { choiceCount } from '../election.js';
import { GENERATOR, invert, mod, parseScalar, sumOf } from '../group.js';
import { decodeFor } from './elements.js';

/** @import { Choice, Proof } from '../ballot.js' */
/** @import { Election } from '../election.js' */
/** @import { Element } from '../group.js' */
/** @import { Decryption, PollRecord } from './record.js' */
/** @import { FactorClaim } from './factors.js' */
/** @import { KeyHolders } from './trustees.js' */

/**
 * @template Item
 * @param {Election} election
 * @param {Item[][]} rows one for each question
 * @returns {Item[]} one for each choice of all questions
 */
function flatten({ questions }, rows) {
  const fits = rows.length === questions.length && rows.every((row, at) => row.length === choiceCount(questions[at]));
  check(fits, 'a message does not have the shape of the questions');
  return rows.flat();
}

/**
 * Verifies that a product is the base times the private key. Sound only if the context commits to all three elements.
 * @param {string} context
 * @param {{key: Element, base: Element, product: Element}} elements
 * @param {Proof} proof
 */
export async function multiplies(context, { key, base, product }, { challenge, response }) {
  const commitments = [
    GENERATOR.times(response).plus(key.times(challenge)),
    base.times(response).plus(product.times(challenge)),
  ];
  return (await challengeOf(context, commitments)) === challenge;
}

/**
 * @param {Election} election
 * @param {Choice[]} sums
 * @param {Element} key the trustee's
 * @param {Decryption} decryption
 * @returns {Promise<Element[]>} the factors
 */
async function checkDecryption(election, sums, key, decryption) {
  const encodedFactors = flatten(election, decryption.decryption_factors);
  const proofs = flatten(election, decryption.decryption_proofs);
  const context = `decrypt|${election.fingerprint}|${key.encode()}`;
  const factors = [];
  for (const [place, { alpha }] of sums.entries()) {
    const factor = decodeFor(encodedFactors[place], 'DECRYPTION');
    const proof = { challenge: parseScalar(proofs[place].challenge), response: parseScalar(proofs[place].response) };
    const isProved = await multiplies(context, { key, base: alpha, product: factor }, proof);
    check(isProved, 'the proof of a decryption is wrong', 'DECRYPTION');
    factors.push(factor);
  }
  return factors;
}

/**
 * Computes the Lagrange coefficient of one point for interpolation at 0.
 * @param {number} index
 * @param {number[]} indexes of all values that are used
 */
function lagrange(index, indexes) {
  const others = indexes.filter((other) => other !== index);
  const product = (/** @type {number[]} */ numbers) => numbers.reduce((all, number) => mod(all * BigInt(number)), 1n);
  return product(others) * invert(product(others.map((other) => other - index)));
}

/**
 * Computes a trustee group's combined decryption factor for each sum, using all its decryptions.
 * @param {KeyHolders} group
 * @param {(Element[] | undefined)[]} factors of each of its trustees
 * @returns {Element[]}
 */
function combine({ threshold }, factors) {
  const present = factors.flatMap((ofTrustee, place) => (ofTrustee ? [{ index: place + 1, ofTrustee }] : []));
  const message = `${present.length} trustees have decrypted where ${threshold} are needed`;
  check(present.length >= threshold, message, 'TOO_FEW_DECRYPTIONS');
  const indexes = present.map(({ index }) => index);
  const weighted = present.map(({ index, ofTrustee }) => {
    const coefficient = lagrange(index, indexes);
    return ofTrustee.map((factor) => factor.times(coefficient));
  });
  return weighted[0].map((_, place) => sumOf(weighted.map((ofTrustee) => ofTrustee[place])));
}

/**
 * Verifies the events that follow a record's ballots, if present.
 * @param {PollRecord} record
 * @param {KeyHolders[]} holders
 * @param {Choice[]} sums of the ballots that count, for each choice of all questions
 * @returns {Promise<FactorClaim[]>} of the trustees that have decrypted, in the order of their numbers
 * @throws {LedgerError} TALLY, DECRYPTION, TOO_FEW_DECRYPTIONS, RESULT, MALFORMED, SCALAR
 */
export async function checkCount(record, holders, sums) {
  const { setup, counted, weight, tally, decryptions, result } = record;
  const { election } = setup;
  if (!tally) {
    return [];
  }
  const isSum = JSON.stringify(flatten(election, tally.sums)) === JSON.stringify(encodeCiphertexts(sums));
  const hasSize = tally.ballots === counted.size && tally.weight === weight;
  check(isSum && hasSize, 'the encrypted tally is not the sum of the ballots', 'TALLY');

  const keys = holders.flatMap(({ verificationKeys }) => verificationKeys);
  /** @type {(Element[] | undefined)[]} */
  const factors = keys.map(() => undefined);
  for (const [owner, decryption] of decryptions) {
    check(owner <= keys.length, `trustee ${owner} does not exist`, 'DECRYPTION');
    factors[owner - 1] = await checkDecryption(election, sums, keys[owner - 1], decryption);
  }
  const alphas = sums.map(({ alpha }) => alpha);
  const claims = factors.flatMap((ofTrustee, place) =>
    ofTrustee ? [{ trustee: place + 1, key: keys[place], alphas, factors: ofTrustee }] : [],
  );
  if (!result) {
    return claims;
  }
  const ofGroups = holders.map((group) => combine(group, factors.splice(0, group.verificationKeys.length)));
  for (const [place, count] of flatten(election, result).entries()) {
    const plain = sums[place].beta.minus(sumOf(ofGroups.map((ofGroup) => ofGroup[place])));
    check(plain.equals(GENERATOR.times(BigInt(count))), 'the result is not what the decryptions give', 'RESULT');
  }
  return claims;
}
