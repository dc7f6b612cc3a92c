// Verifies the ledger's additional proof that a trustee's factors are correct. The record's proofs are not sufficient:
// a trustee who also casts the last ballot could shift the counts. See the Java class `FactorClaim` for details.
import { challengeOf } from '../claims.js';
import { compactHash } from '../election.js';
import { Element, ORDER, sumOf } from '../group.js';
import { multiplies } from './count.js';

/**
 * The claim that each factor is its alpha times the private key.
 * @typedef {object} FactorClaim
 * @property {number} trustee from 1
 * @property {Element} key
 * @property {Element[]} alphas of the tally
 * @property {Element[]} factors
 */

const PROOF = /^([0-9a-f]{64})([0-9a-f]{64})$/;

/**
 * @param {Element[]} elements
 * @param {bigint} z they weigh z, z², z³ and so on
 */
function weightedSum(elements, z) {
  return sumOf(elements.map((element, place) => element.times(z ** BigInt(place + 1))));
}

/**
 * @param {string} fingerprint of the election
 * @param {FactorClaim} claim
 * @param {string} proof in hexadecimal, as the ledger's result has it
 * @returns {Promise<boolean>}
 */
export async function isProvedBy(fingerprint, { key, alphas, factors }, proof) {
  const [challenge, response] = PROOF.exec(proof)
    ?.slice(1)
    .map((word) => BigInt(`0x${word}`)) ?? [ORDER, ORDER];
  if (challenge >= ORDER || response >= ORDER) {
    return false;
  }
  const words = Element.encodeAll([key, ...alphas.flatMap((alpha, place) => [alpha, factors[place]])]);
  const context = `factors|${fingerprint}|${await compactHash(words.join(''))}`;
  const z = await challengeOf(context, []);
  const elements = { key, base: weightedSum(alphas, z), product: weightedSum(factors, z) };
  return multiplies(context, elements, { challenge, response });
}
