// Year-end cut-off: for each agreement, the year's work that its invoices do not cover.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/kit.js' */
import {
  card,
  dataTable,
  el,
  formatDay,
  formatMoney,
  keyFigures,
  link,
  moneyColumn,
  pathInRole,
  read,
  sum,
} from '../kit/kit.js';
import { yearLinks, yearOf } from './parts.js';
import { t } from './texts.js';

/**
 * @typedef {object} YearShare
 * @property {string} agreement
 * @property {string} title
 * @property {string} counterpart
 * @property {boolean} isClient
 * @property {string} cutOff
 * @property {boolean} isClosed
 * @property {number} billedInYear
 * @property {number} billedLater
 * @property {number} unbilled
 * @property {number} awaiting
 * @property {number} disputed
 * @property {number} prepared
 */

const CERTAIN = /** @type {const} */ (['billedInYear', 'billedLater', 'unbilled']);
const UNCERTAIN = /** @type {const} */ (['awaiting', 'disputed', 'prepared']);

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawYearEnd({ year }) {
  /** @type {{year: number, years: number[], agreements: YearShare[]}} */
  const end = await read('ShowYearEnd', { year: yearOf(year) });
  const bought = end.agreements.filter(({ isClient }) => isClient);
  const supplied = end.agreements.filter(({ isClient }) => !isClient);
  const values = { year: String(end.year) };
  return [
    el('p.soft', t('yearEnd.explained', values)),
    yearLinks('year-end', end),
    end.agreements.length === 0 && card(null, el('p', t('yearEnd.none', values))),
    bought.length > 0 && sharesCard(t('yearEnd.costs', values), bought, values),
    supplied.length > 0 && sharesCard(t('yearEnd.revenue', values), supplied, values),
  ];
}

/**
 * @param {string} name
 * @param {YearShare[]} rows
 * @param {{year: string}} values
 */
function sharesCard(name, rows, values) {
  /** @type {(...parts: (typeof CERTAIN[number] | typeof UNCERTAIN[number])[]) => string} */
  const total = (...parts) => formatMoney(sum(rows.flatMap((share) => parts.map((part) => share[part]))));
  const shown = [...CERTAIN, ...UNCERTAIN].filter((part) => part !== 'prepared' || !rows[0].isClient);
  /** @type {Column<YearShare>[]} */
  const columns = [
    { title: t('sheet.agreement'), value: (share) => share.title, show: agreementCell },
    ...shown.map((part) => moneyColumn(t(`share.${part}`, values), (/** @type {YearShare} */ share) => share[part])),
    { title: t('yearEnd.cutOff'), value: (share) => share.cutOff, show: cutOffCell },
  ];
  return card(
    name,
    keyFigures(
      [t('yearEnd.certain'), total(...CERTAIN)],
      [t('yearEnd.carried', values), total('billedLater', 'unbilled')],
      [t('yearEnd.uncertain'), total(...UNCERTAIN)],
    ),
    dataTable({ name, columns, rows, exportAs: name }),
  );
}

/** @param {YearShare} share */
function agreementCell({ agreement, title, counterpart }) {
  return [link(pathInRole('agreement', { id: agreement }), title || t('list.untitled')), el('div.soft', counterpart)];
}

/** @param {YearShare} share */
function cutOffCell({ cutOff, isClosed }) {
  return [formatDay(cutOff), isClosed && el('div.soft', t('yearEnd.closed'))];
}
