// A Belenios election: a poll's questions and public key. See docs/features/polls.md for the formats.
import { fromHex, sha256, utf8 } from '../../js/client/bytes.js';
import { check } from '../../js/client/errors.js';
import { Element } from './group.js';
import { parseJson } from './json.js';

/**
 * @typedef {object} Question
 * @property {string} question
 * @property {string[]} answers
 * @property {number} min the minimum number of answers in a non-blank vote
 * @property {number} max
 * @property {boolean} [blank] whether a blank vote is allowed; it is then the first choice of a ballot and a tally
 */

/**
 * @typedef {object} Election
 * @property {string} uuid
 * @property {string} name
 * @property {string} description
 * @property {Question[]} questions
 * @property {Element} key
 * @property {string} fingerprint of the bytes as they are stored
 */

const VERSION = 1;
const GROUP = 'Ed25519';
const UUID = /^[1-9A-HJ-NP-Za-km-z]{14,128}$/;

/** The limit on the total number of choices, and on a question's maximum. */
const MAX_CHOICES = 1_000;

/**
 * Formats a hash as Belenios displays it: unpadded Base64.
 * @param {string} hash in hexadecimal
 */
export function toCompact(hash) {
  return btoa(String.fromCharCode(...fromHex(hash))).replace('=', '');
}

/**
 * Returns the content's SHA-256 hash in `toCompact` format.
 * @param {Uint8Array | string} content
 */
export async function compactHash(content) {
  return toCompact(await sha256(typeof content === 'string' ? utf8(content) : content));
}

/**
 * The number of ciphertexts in an answer to a question.
 * @param {Question} question
 */
export function choiceCount({ answers, blank }) {
  return answers.length + (blank ? 1 : 0);
}

/** @param {unknown} name from the file. A verdict cites it only if it is one word, so that it cannot pass for a verdict. */
function cited(name) {
  return typeof name === 'string' && /^[\w-]{1,32}$/.test(name) ? `"${name}"` : 'that it names';
}

/** @param {any} question */
function checkQuestion(question) {
  check(
    question?.type === undefined,
    `questions of the type ${cited(question?.type)} are not supported`,
    'UNSUPPORTED',
  );
  const { question: text, answers, min, max, blank = false } = question ?? {};
  const hasTexts = Array.isArray(answers) && [text, ...answers].every((item) => typeof item === 'string');
  check(hasTexts && answers.length > 0 && typeof blank === 'boolean', 'a question is malformed');
  const hasRange = Number.isInteger(min) && Number.isInteger(max) && min >= 0 && min <= max;
  check(hasRange, 'the least and most choices of a question are no range');
  check(max <= MAX_CHOICES, `a question has a maximum above ${MAX_CHOICES}`, 'TOO_LARGE');
}

/**
 * @param {Uint8Array} bytes as they are stored
 * @returns {Promise<Election>}
 * @throws {LedgerError} UNSUPPORTED for another version, group or kind of question; TOO_LARGE; MALFORMED; POINT; ELECTION_KEY
 */
export async function readElection(bytes) {
  const { version, group, uuid, name, description, questions, public_key: encodedKey } = parseObject(bytes);
  check(Number.isInteger(version) && typeof group === 'string', 'the election names no version, or no group');
  check(version === VERSION, `version ${version} of the protocol is not supported`, 'UNSUPPORTED');
  check(group === GROUP, `the group ${cited(group)} is not supported`, 'UNSUPPORTED');
  const hasTexts = [uuid, name, description].every((text) => typeof text === 'string') && UUID.test(uuid);
  check(hasTexts && Array.isArray(questions) && questions.length > 0, 'the election is malformed');
  questions.forEach(checkQuestion);
  const choices = questions.reduce((sum, question) => sum + choiceCount(question), 0);
  check(choices <= MAX_CHOICES, `the election has more than ${MAX_CHOICES} choices`, 'TOO_LARGE');
  const key = Element.decode(encodedKey).withTable();
  check(!key.isIdentity, 'the key of the election is the identity', 'ELECTION_KEY');
  return { uuid, name, description, questions, key, fingerprint: await compactHash(bytes) };
}

/**
 * @param {Uint8Array | string} json
 * @returns {Record<string, any>}
 * @throws {LedgerError} MALFORMED unless it is an object
 */
export function parseObject(json) {
  const value = parseJson(json);
  check(typeof value === 'object' && value !== null && !Array.isArray(value), 'a message is not a JSON object');
  return value;
}
