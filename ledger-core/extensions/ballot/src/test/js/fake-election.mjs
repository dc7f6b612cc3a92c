// An election whose private key the tests know.
import { readElection } from '#ballot/election.js';
import { GENERATOR } from '#ballot/group.js';

/** @import { Question } from '#ballot/election.js' */

export const PRIVATE_KEY = 123_456_789n;
export const UUID = 'TestPo11Number1';
export const CODE = 'abcde-fghijk-mnopq-rstuvw';

/**
 * @param {number} answers the number of answers
 * @param {number} min
 * @param {number} max
 * @param {true} [blank]
 * @returns {Question}
 */
export function question(answers, min, max, blank) {
  return {
    answers: Array.from({ length: answers }, (_, place) => `Plan ${place}`),
    blank,
    min,
    max,
    question: 'Which?',
  };
}

/**
 * @param {unknown[]} questions
 * @param {object} [changes] other fields
 */
export function electionBytes(questions, changes = {}) {
  const key = GENERATOR.times(PRIVATE_KEY).encode();
  const fields = {
    version: 1,
    description: '',
    name: 'Test',
    group: 'Ed25519',
    public_key: key,
    questions,
    uuid: UUID,
  };
  return Buffer.from(JSON.stringify({ ...fields, ...changes }));
}

/** @param {Question[]} questions */
export function electionOf(...questions) {
  return readElection(electionBytes(questions));
}
