// Builds the rows of an order's table from its notes, and its total from the calls. Does not use the DOM.
import { sum } from '../formats.js';

/** @import { Child } from '../../../parts.js' */
/** @import { ContractRecord } from '../../../tallystick.js' */
/** @import { Note } from './order.js' */

/**
 * @typedef {object} OrderItem
 * @property {string} name of the person or business
 * @property {Child} what
 * @property {number} [cents]
 * @property {(() => Promise<string>)[]} [evidence] each reads a photo or PDF, such as a bill, in Base64
 */

/** @typedef {(values: Record<string, any>) => OrderItem} ItemOfNote */

/**
 * @typedef {object} OrderTable
 * @property {OrderItem[]} items
 * @property {Note[]} remarks the notes that are neither rows nor warnings
 * @property {number} [total] in cents: that of the calls if they have registered amounts, else that of the rows if
 *   those are all of one kind
 * @property {number} difference the part of the total that is in no row
 */

/** @type {Map<string, ItemOfNote>} */
const itemsOfNotes = new Map();

/** @type {Map<string, (value: any) => number | string>} */
const callAmounts = new Map();

/**
 * Shows notes as rows of the order's table instead of as sentences.
 * @param {Record<string, ItemOfNote>} items by the key of the note
 */
export function defineOrderItems(items) {
  Object.entries(items).forEach(([key, toItem]) => itemsOfNotes.set(key, toItem));
}

/**
 * Registers the money that calls move. The browser adds it up from the bytes that it signs, and compares the rows.
 * @param {Record<string, (value: any) => number | string>} amounts by `contract.Call`; each returns cents
 */
export function defineCallAmounts(amounts) {
  Object.entries(amounts).forEach(([call, centsOf]) => callAmounts.set(call, centsOf));
}

/** @param {Pick<ContractRecord, 'contract' | 'name'>} call */
export function hasAmount({ contract, name }) {
  return callAmounts.has(`${contract}.${name}`);
}

/**
 * @param {Note[]} notes
 * @param {Pick<ContractRecord, 'contract' | 'name' | 'value'>[]} calls as the browser has decoded them
 * @returns {OrderTable}
 */
export function orderTable(notes, calls) {
  const items = notes.flatMap(({ key, values }) => itemsOfNotes.get(key)?.(values) ?? []);
  const remarks = notes.filter(({ key, isWarning }) => !isWarning && !itemsOfNotes.has(key));
  const amounts = calls.flatMap(({ contract, name, value }) => callAmounts.get(`${contract}.${name}`)?.(value) ?? []);
  const listed = sum(items.map(({ cents = 0 }) => Number(cents)));
  if (amounts.length > 0) {
    const total = sum(amounts.map(Number));
    return { items, remarks, total, difference: items.length > 0 ? total - listed : 0 };
  }
  const withMoney = notes.filter(({ key, values }) => itemsOfNotes.get(key)?.(values).cents !== undefined);
  const isOneKind = new Set(withMoney.map(({ key }) => key)).size === 1;
  return { items, remarks, total: isOneKind ? listed : undefined, difference: 0 };
}
