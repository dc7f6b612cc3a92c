// The journal of a scheme: the server's list of grants, payments and refunds, checked against the proven totals.
/** @import { JournalLine, Offer } from '../types.js' */
import { session } from '../../parts.js';
import { formatEuros } from '../common/amounts.js';
import { ensure } from '../common/errors.js';
import { formatIsoDay } from '../common/format.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { sum } from '../common/sum.js';
import { t } from '../texts/texts.js';

/**
 * @typedef {object} Journal
 * @property {string} scheme its name
 * @property {Offer} offer
 * @property {number} centsPerUnit as proven
 * @property {{time: string, signers: string[], validators: number}} proof of the totals
 * @property {JournalLine[]} lines up to the block of the proof, the oldest first
 */

/** @type {Record<string, string>} */
export const POSTINGS = { GRANTED: t('common.granted'), PAID: t('common.paid'), REFUNDED: t('auditor.refunded') };

/**
 * The ways to divide lines into groups; each gives the key of a line's group.
 * @type {Record<string, (line: JournalLine) => string>}
 */
export const GROUPINGS = {
  month: (line) => formatIsoDay(line.at).slice(0, 'YYYY-MM'.length),
  shop: (line) => line.shop ?? '',
};

/**
 * By the name of the scheme. A journal only grows, so these lines are not fetched again.
 * @type {Map<string, JournalLine[]>}
 */
const fetchedLines = new Map();

/**
 * Proves the totals of a scheme, and checks that its lines add up to them.
 * @param {string} scheme its name
 * @returns {Promise<Journal>}
 * @throws BAD_PROOF if they do not, or if a transaction is listed twice
 */
export async function loadJournal(scheme) {
  const proof = await session.client.proveRow('entitlement', 'plans', { name: scheme });
  const allLines = await fetchLines(scheme);
  ensure(proof.value, 'NotFound');
  const { budget, terms } = proof.value;
  const lines = allLines.filter((line) => line.height <= Number(proof.height));
  const journal = { scheme, offer: offerOf({ name: scheme }), centsPerUnit: Number(terms.cents), proof, lines };

  const transactions = new Set(lines.map((line) => line.transaction));
  ensureProven(transactions.size === lines.length);
  ensureProven(unitsOf(linesOf(journal, 'GRANTED')) === Number(budget.granted));
  ensureProven(unitsOf(linesOf(journal, 'PAID')) === Number(budget.paid));
  ensureProven(unitsOf(linesOf(journal, 'REFUNDED')) === Number(budget.refunded));
  return journal;
}

/** @param {string} scheme */
async function fetchLines(scheme) {
  let lines = fetchedLines.get(scheme) ?? [];
  let page;
  do {
    page = await ask('journal', { scheme: { name: scheme }, skip: lines.length });
    lines = lines.concat(page);
  } while (page.length > 0);
  fetchedLines.set(scheme, lines);
  return lines;
}

/**
 * @param {unknown} condition that the server's list agrees with a proof
 * @returns {asserts condition}
 */
export function ensureProven(condition) {
  ensure(condition, 'BAD_PROOF');
}

/**
 * @param {Journal} journal
 * @param {string} posting a key of `POSTINGS`
 * @returns {JournalLine[]}
 */
export function linesOf(journal, posting) {
  return journal.lines.filter((line) => line.posting === posting);
}

/**
 * @param {JournalLine[]} lines
 * @returns {number} their total, in the units of their scheme
 */
export function unitsOf(lines) {
  return sum(lines.map((line) => line.units));
}

/**
 * @param {Journal} journal
 * @param {JournalLine[]} lines some of its lines
 * @returns {string} their total in euros
 */
export function formatTotal(journal, lines) {
  return formatEuros(unitsOf(lines) * journal.centsPerUnit);
}

/**
 * @param {Journal} journal
 * @param {string} posting
 * @param {JournalLine[]} lines some of its lines with that posting
 * @returns {string} such as "Kindpakket · Paid: €963.10"
 */
export function describeTotal(journal, posting, lines) {
  return `${journal.offer.title} · ${POSTINGS[posting]}: ${formatTotal(journal, lines)}`;
}
