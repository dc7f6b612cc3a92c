// The hashes that a mother and a midwife sign. The browser computes them from the displayed data, as `CareHashes.java`
// does.
/** @import { MotherView } from './types.js' */

/** @typedef {{line: string, isAccepted: boolean}} VisitAnswer */

/** A fixed value, so that it does not reveal the signing date. */
const CONSENT_END = '2200-01-01T00:00:00Z';
const NUMBER_DIGITS = 15;
const ID_BYTES = 32;

/** @param {Uint8Array} bytes */
function hexOf(bytes) {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** @param {string} text */
async function sha256(text) {
  return hexOf(new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(text))));
}

/** @returns {string} for an id or a salt */
export function randomHash() {
  return hexOf(crypto.getRandomValues(new Uint8Array(ID_BYTES)));
}

/**
 * @param {string} salt
 * @param {string} careCase its id on the ledger
 * @param {number} quarters
 * @returns {Promise<string>}
 */
export function wordHash(salt, careCase, quarters) {
  return sha256(`care word ${salt} ${careCase} ${quarters}`);
}

/**
 * Builds the `CareConsent` fields for the log with the given answers applied.
 * @param {MotherView} view
 * @param {VisitAnswer[]} answers
 * @param {string} recipient the insurer, or the next care organisation
 * @returns {Promise<{careCase: string, supplier: string, recipient: string, log: string, number: string,
 *   validUntil: string}>}
 */
export async function consentFields({ care, supplier, insurer, insured, salt, secret }, answers, recipient) {
  const given = new Map(answers.map(({ line, isAccepted }) => [line, isAccepted ? 'ACCEPTED' : 'REJECTED']));
  const answered = care.visits
    .map(({ line }) => ({ ...line, answer: given.get(line.id) ?? line.answer }))
    .filter(({ answer }) => answer === 'ACCEPTED' || answer === 'REJECTED');
  const texts = answered.map(({ id, start, quarters, answer }) => `\n${id} ${Date.parse(start)} ${quarters} ${answer}`);
  const visits = await sha256(`care visits ${secret}${texts.join('')}`);
  const lastAccepted = new Map(
    answered.filter(({ answer }) => answer === 'ACCEPTED').map(({ visit, quarters }) => [visit, quarters]),
  );
  const total = [...lastAccepted.values()].reduce((sum, quarters) => sum + quarters, 0);
  const month = care.due.slice(0, 'YYYY-MM'.length);
  const log = await sha256(`care log ${salt} ${insured} ${month} ${total} ${visits} ${insurer.id}`);
  const number = String(BigInt(`0x${log.slice(0, NUMBER_DIGITS)}`));
  return { careCase: care.onLedger, supplier, recipient, log, number, validUntil: CONSENT_END };
}
