import { pathInRole } from '../kit/kit.js';

/** @typedef {{supplier: {name: string}, year: number, number: number}} InvoiceId */

/**
 * The path of an invoice or credit note in the current role.
 * @param {InvoiceId} id
 * @returns {string}
 */
export function invoicePath({ supplier, year, number }) {
  return pathInRole('invoice', { supplier: supplier.name, year, number });
}

/**
 * The printed invoice number, such as "2027-00012".
 * @param {InvoiceId} id
 * @returns {string}
 */
export function printedNumber({ year, number }) {
  return `${year}-${String(number).padStart(5, '0')}`;
}
