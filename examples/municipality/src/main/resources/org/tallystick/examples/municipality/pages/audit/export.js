// Exports all lines of a scheme for a spreadsheet, if they add up to its proven totals.
/** @import { Book, LinePage, Posting } from './book.js' */
import { downloadCsv, formatDecimal, formatIsoDay } from '../kit/kit.js';
import { POSTINGS, centsOf, ensureProven, pagesOf } from './book.js';
import { officersOf, orderFinder } from './names.js';
import { t } from './texts.js';

/**
 * @param {Book} book
 * @returns {Promise<void>}
 */
export async function exportBook(book) {
  const pages = [];
  for (const posting of POSTINGS) {
    let cents = 0;
    for await (const page of pagesOf(book, posting, {})) {
      cents += centsOf(page.lines);
      pages.push(rowsOf(book, posting, page));
    }
    ensureProven(cents === book.totals[posting]);
  }
  downloadCsv(book.scheme.name, [t('totals.csvColumns').split(' '), ...pages.flat()]);
}

/**
 * @param {Book} book
 * @param {Posting} posting
 * @param {LinePage} page
 */
function rowsOf({ title }, posting, { lines, shops, orders }) {
  const names = new Map(shops.map(({ account, name }) => [account, name]));
  const orderOf = orderFinder(orders);
  return lines.map((line) => [
    title,
    formatIsoDay(line.at),
    t(`posting.${posting}`),
    formatDecimal(line.cents),
    line.right,
    names.get(line.shop ?? ''),
    line.shop,
    line.basis && t(`basis.${line.basis}`),
    line.order && officersOf(orderOf(line.order)),
    line.height,
    line.transaction,
  ]);
}
