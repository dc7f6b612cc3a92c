// Compares an invoice with its source rows on the ledger. Does not use the DOM.
/** @import { InvoiceId } from './paths.js' */
/** @import { InvoiceDocument, Trader } from './sheet.js' */

/**
 * @param {unknown[]} shown
 * @param {unknown[]} proven in which amounts are texts
 */
function areSame(shown, proven) {
  return JSON.stringify(shown.map(String)) === JSON.stringify(proven.map(String));
}

/**
 * For an external supplier the ledger stores only a commitment, so there is nothing to compare.
 * @param {Trader} shown
 * @param {any} profile
 */
function isSameParty(shown, profile) {
  if (!profile?.particulars) {
    return Boolean(profile);
  }
  const { name, number, vatNumber, iban } = profile.particulars;
  return areSame([shown.name, shown.registration, shown.vatNumber, shown.iban], [name, number, vatNumber, iban]);
}

/**
 * Whether the number, dates, parties, bank accounts, lines and totals all match the ledger.
 * @param {InvoiceId} id
 * @param {InvoiceDocument} shown
 * @param {(table: string, key: unknown) => any} provenRow gives nothing for a row that is not proven
 * @returns {boolean}
 */
export function agreesWithLedger(id, shown, provenRow) {
  const row = provenRow('invoices', id);
  if (!row) {
    return false;
  }
  const { issued, due, first, last } = shown.dates;
  /** @type {{item: {hundredths: string}, price: string, amount: string}[]} */
  const lines = row.works.flatMap((/** @type {any} */ work) => work.priced);
  return (
    areSame(shown.number.split('-').map(Number), [id.year, id.number]) &&
    areSame([issued, due, first, last], [row.issued, row.payBy, row.firstDay, row.lastDay]) &&
    areSame([shown.net, shown.vat, Boolean(shown.credits)], [row.net, row.tax, Boolean(row.credits)]) &&
    areSame(
      shown.lines.flatMap(({ hundredths, price, amount }) => [hundredths, price, amount]),
      lines.flatMap(({ item, price, amount }) => [item.hundredths, price, amount]),
    ) &&
    isSameParty(shown.seller, provenRow('profiles', { party: id.supplier, version: row.supplierProfile })) &&
    isSameParty(shown.buyer, provenRow('profiles', { party: row.client, version: row.clientProfile }))
  );
}
