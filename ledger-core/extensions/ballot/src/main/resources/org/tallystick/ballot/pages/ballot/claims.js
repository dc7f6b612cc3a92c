// What the proofs in an answer claim. The voter's client proves this list, and the verifier checks it.
// See "Homomorphic answers", "Proofs of interval membership" and "Proofs of possibly-blank votes" in the specification.
import { Element, hashToScalar } from './group.js';

/** @import { Election, Question } from './election.js' */

/** @typedef {{alpha: string, beta: string}} Ciphertext */

/**
 * One way in which a claim can be true.
 * @typedef {object} Case
 * @property {number} part which ciphertext: the place of a choice, or one past the last for the sum of `summedChoices`
 * @property {number} value what that ciphertext holds
 */

/**
 * A disjunctive claim: at least one of its cases is true.
 * @typedef {object} Claim
 * @property {string} context what is hashed before the commitments
 * @property {Case[]} cases
 * @property {string} fault the reason for rejecting a ballot that does not prove it
 */

/**
 * The choices whose sum must lie between the question's bounds: all but the blank one.
 * @template Choice
 * @param {Question} question
 * @param {Choice[]} choices
 */
export function summedChoices({ blank }, choices) {
  return choices.slice(blank ? 1 : 0);
}

/**
 * @param {Election} election
 * @param {string} credential
 * @param {Question} question
 * @param {Ciphertext[]} parts the choices, and then the sum of `summedChoices`
 * @returns {Claim[]} one for each choice, the overall one, and the blank one if the question allows a blank vote
 */
export function claimsOf({ fingerprint }, credential, { min, max, blank }, parts) {
  const texts = parts.map(({ alpha, beta }) => `${alpha},${beta}`);
  const sum = parts.length - 1;
  const voter = `${fingerprint}|${credential}`;
  const answer = `${voter}|${texts.slice(0, sum).join(',')}`;
  const eachIsZeroOrOne = texts.slice(0, sum).map((text, part) => ({
    context: `prove|${voter}|${text}`,
    cases: [0, 1].map((value) => ({ part, value })),
    fault: 'CHOICE_PROOF',
  }));
  const sumIsInRange = Array.from({ length: max - min + 1 }, (_, index) => ({ part: sum, value: min + index }));
  if (!blank) {
    return [
      ...eachIsZeroOrOne,
      { context: `prove|${answer}|${texts[sum]}`, cases: sumIsInRange, fault: 'OVERALL_PROOF' },
    ];
  }
  return [
    ...eachIsZeroOrOne,
    { context: `bproof1|${answer}`, cases: [{ part: 0, value: 1 }, ...sumIsInRange], fault: 'OVERALL_PROOF' },
    { context: `bproof0|${answer}`, cases: [0, sum].map((part) => ({ part, value: 0 })), fault: 'BLANK_PROOF' },
  ];
}

/**
 * Computes the value that a proof's challenges must sum to.
 * @param {string} context
 * @param {Element[]} commitments
 */
export function challengeOf(context, commitments) {
  return challengeOfEncoded(context, Element.encodeAll(commitments));
}

/**
 * @param {string} context
 * @param {string[]} commitments
 */
export function challengeOfEncoded(context, commitments) {
  return hashToScalar(`${context}|${commitments.join(',')}`);
}

/**
 * @param {{alpha: Element, beta: Element}[]} ciphertexts
 * @returns {Ciphertext[]}
 */
export function encodeCiphertexts(ciphertexts) {
  const encoded = Element.encodeAll(ciphertexts.flatMap(({ alpha, beta }) => [alpha, beta]));
  return ciphertexts.map((_, index) => ({ alpha: encoded[2 * index], beta: encoded[2 * index + 1] }));
}
