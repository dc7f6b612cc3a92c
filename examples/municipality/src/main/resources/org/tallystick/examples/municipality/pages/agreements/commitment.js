// The two hashes that bind a text to a signature, as `Wording` and the contract compute them. Does not use the DOM.
/** @import { Cents, Terms, TermsView, Wording } from './types.js' */

const HASH_BYTES = 32;
const MILLIS_A_DAY = 86_400_000;

/** @param {Iterable<number>} bytes */
function hexOf(bytes) {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/** @param {string} text */
function utf8(text) {
  return [...new TextEncoder().encode(text)];
}

/** @param {number[]} bytes */
async function sha256(bytes) {
  return hexOf(new Uint8Array(await crypto.subtle.digest('SHA-256', Uint8Array.from(bytes))));
}

/**
 * @param {number} size in bytes
 * @param {bigint} value
 * @returns {number[]} the highest byte first
 */
function unsigned(size, value) {
  return Array.from({ length: size }, (_, place) => Number((value >> BigInt(8 * (size - 1 - place))) & 0xffn));
}

/** @param {number} value the ledger's form has the sign bit inverted */
function int32(value) {
  return unsigned(4, BigInt(value) + 2n ** 31n);
}

/** @param {Cents} value as in `int32` */
function int64(value) {
  return unsigned(8, BigInt(value) + 2n ** 63n);
}

/** @param {string} value */
function text(value) {
  return [...unsigned(2, BigInt(utf8(value).length)), ...utf8(value)];
}

/** @returns {string} a salt or a secret */
export function randomHash() {
  return hexOf(crypto.getRandomValues(new Uint8Array(HASH_BYTES)));
}

/**
 * @param {Wording} wording
 * @returns {Promise<string>}
 */
export function commitmentOf({ salt, secret, title, description, rates, milestones, client, supplier, ...rest }) {
  const fields = [
    ['wording', salt, secret, title, description],
    [String(rates.length), ...rates.flatMap(({ name, unit }) => [name, unit])],
    [String(milestones.length), ...milestones],
    [client.account, client.costCentre, supplier.account, supplier.costCentre, rest.routing, rest.exemption],
  ].flat();
  return sha256(utf8(fields.map((field) => `${field.length}:${field},`).join('')));
}

/**
 * @param {Terms} terms
 * @returns {Promise<string>} what a party signs
 */
export function hashOfTerms(terms) {
  const { rates, milestones, vat, indexing, silence } = terms;
  const mandates = [terms.clientMandates, terms.supplierMandates];
  const parts = [
    ['tallystick/agreement/terms', terms.client.name, terms.supplier.name].flatMap(text),
    [terms.firstDay, terms.lastDay].flatMap((day) => int64(Date.parse(day) / MILLIS_A_DAY)),
    text(terms.cycle),
    [...int32(rates.length), ...rates.flatMap(text)],
    [...int32(milestones.length), ...milestones.flatMap(int64)],
    int64(terms.maximum),
    [vat.category, vat.percent, indexing.percent].flatMap(text),
    int32(indexing.baseYear),
    mandates.flatMap(({ budgetHolder, manager }) => [...int64(budgetHolder), ...int64(manager)]),
    [...int32(silence.days), ...int64(silence.maximum)],
    [terms.noticeDays, terms.paymentDays, terms.cutOffDays].flatMap(int32),
    [terms.billAtOnce ? 1 : 0, ...int32(terms.minCases)],
    (terms.wording.match(/../g) ?? []).map((byte) => Number.parseInt(byte, 16)),
  ];
  return sha256(parts.flat());
}

/**
 * Why the text of a version must not be shown.
 * @param {TermsView} view from the server
 * @param {string} [hash] that is to be signed
 * @returns {Promise<string | undefined>} a reason; undefined if terms, wording and parties all match that hash
 */
export async function faultOf({ terms, wording, fault, parties, hash: claimed }, hash = claimed) {
  if (!wording) {
    return fault ?? 'WordingMissing';
  }
  const isGenuine =
    claimed === hash &&
    (await hashOfTerms(terms)) === hash &&
    (await commitmentOf(wording)) === terms.wording &&
    wording.rates.length === terms.rates.length &&
    wording.milestones.length === terms.milestones.length &&
    parties[0].party.name === terms.client.name &&
    parties[1].party.name === terms.supplier.name;
  return isGenuine ? undefined : 'WordingDiffers';
}
