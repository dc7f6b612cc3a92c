// Breaks down a scheme total by month, consent method and shop.
/** @import { Child } from '../../parts.js' */
/** @import { Book, Part, Posting } from './book.js' */
import { card, dataTable, el, formatMoney, formatMonth, link, moneyColumn, pathTo, sum } from '../kit/kit.js';
import { centsOf, loadBook, partsOf, postingOf } from './book.js';
import { partyName } from './names.js';
import { t } from './texts.js';

/**
 * @typedef {object} Division
 * @property {'month' | 'basis' | 'shop'} by
 * @property {(part: Part) => string | undefined} key none for a part that is in no group
 * @property {(part: Part) => string} label
 */

/** @type {Division[]} */
export const DIVISIONS = [
  { by: 'month', key: ({ month }) => month, label: ({ month }) => formatMonth(`${month}-15`) },
  { by: 'basis', key: ({ basis }) => basis, label: ({ basis }) => (basis ? t(`basis.${basis}`) : '') },
  { by: 'shop', key: ({ shop }) => shop?.account, label: ({ shop }) => (shop ? partyName(shop) : '') },
];

/**
 * @param {Record<string, string>} parameters the name of the `scheme`, and the `posting` whose total is divided
 * @returns {Promise<Child>}
 */
export async function drawBreakdown(parameters) {
  const book = await loadBook(parameters.scheme);
  const posting = postingOf(parameters.posting);
  const parts = await partsOf(book, posting);
  return [
    el('p.lead', `${book.title} · ${t(`posting.${posting}`)}: ${formatMoney(book.totals[posting])}`),
    DIVISIONS.map((division) => divisionCard(book, posting, parts, division)),
  ];
}

/**
 * @param {Book} book
 * @param {Posting} posting
 * @param {Part[]} parts
 * @param {Division} division
 */
function divisionCard({ scheme }, posting, parts, { by, key, label }) {
  const rows = Array.from(Map.groupBy(parts.filter(key), key).values());
  const name = t(`division.${by}`);
  /** @type {(group: Part[]) => string} */
  const path = ([part]) => pathTo('audit/lines', { scheme: scheme.name, posting, [by]: key(part) });
  /** @type {import('../kit/kit.js').Column<Part[]>[]} */
  const columns = [
    {
      title: name,
      value: ([part]) => (by === 'month' ? part.month : label(part)),
      show: (group) => link(path(group), label(group[0])),
    },
    { title: t('lines.title'), numeric: true, value: (group) => sum(group.map(({ lines }) => lines)) },
    moneyColumn(t('lines.amount'), centsOf),
  ];
  return rows.length > 0 && card(name, dataTable({ name, columns, rows }));
}
