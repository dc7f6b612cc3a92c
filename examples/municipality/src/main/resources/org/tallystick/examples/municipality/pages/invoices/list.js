// The invoices and credit notes that the user's party received and sent in one year.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/kit.js' */
/** @import { Progress } from './parts.js' */
/** @import { InvoiceId } from './paths.js' */
import {
  card,
  dataTable,
  el,
  formatDay,
  formatMoney,
  link,
  linkButton,
  moneyColumn,
  note,
  pathInRole,
  read,
  spread,
  sum,
} from '../kit/kit.js';
import { monthsOf, progressBadge, progressText, yearLinks, yearOf } from './parts.js';
import { invoicePath, printedNumber } from './paths.js';
import { t } from './texts.js';

/**
 * @typedef {object} Listed
 * @property {InvoiceId} id
 * @property {boolean} isCreditNote
 * @property {boolean} isSent
 * @property {string} title of its agreement
 * @property {string} counterpart
 * @property {string} issued
 * @property {string} firstDay
 * @property {string} lastDay
 * @property {number} gross below zero for a credit note
 * @property {number} paid
 * @property {Progress} progress
 */

/**
 * @param {Record<string, string>} parameters `year`; `agreement` for those of one, and `only=overdue`, both of all years
 * @returns {Promise<Child>}
 */
export async function drawInvoices({ year, agreement, only }) {
  const onlyOverdue = only === 'overdue';
  /** @type {{year: number, years: number[], invoices: Listed[]}} */
  const list = await read('ListInvoices', { year: yearOf(year), agreement, onlyOverdue });
  const isFiltered = onlyOverdue || Boolean(agreement);
  const received = list.invoices.filter(({ isSent }) => !isSent);
  const sent = list.invoices.filter(({ isSent }) => isSent);
  const filter = t(onlyOverdue ? 'list.onlyOverdue' : 'list.onlyAgreement');
  return [
    isFiltered
      ? note('warn', filter, ' ', link(pathInRole('invoices'), t('list.showAll')))
      : el('div.invoice-bar', yearLinks('invoices', list), linkButton(pathInRole('year-end'), t('yearEnd.title'))),
    list.invoices.length === 0 && card(null, el('p', t('list.none')), el('p.soft', t('list.explained'))),
    received.length > 0 && invoicesCard(t('list.received'), t('list.from'), received),
    sent.length > 0 && invoicesCard(t('list.sent'), t('list.to'), sent),
  ];
}

/**
 * @param {string} name
 * @param {string} counterpartTitle
 * @param {Listed[]} rows
 */
function invoicesCard(name, counterpartTitle, rows) {
  /** @type {Column<Listed>[]} */
  const columns = [
    { title: t('sheet.number'), value: ({ id }) => printedNumber(id), show: numberCell },
    { title: counterpartTitle, value: (row) => row.counterpart },
    { title: t('sheet.agreement'), value: (row) => row.title },
    { title: t('sheet.period'), value: (row) => row.firstDay, show: (row) => monthsOf(row.firstDay, row.lastDay) },
    { title: t('sheet.issued'), value: (row) => row.issued, show: (row) => formatDay(row.issued) },
    moneyColumn(t('list.gross'), (row) => row.gross),
    {
      title: t('list.progress'),
      value: (row) => progressText(row.progress, row.isCreditNote),
      show: (row) => progressBadge(row.progress, row.isCreditNote),
    },
  ];
  const open = sum(rows.map(({ gross, paid }) => gross - paid));
  return card(
    null,
    spread(el('h2', name), el('span.soft', t('list.open', { amount: formatMoney(open) }))),
    dataTable({ name, columns, rows, exportAs: name }),
  );
}

/** @param {Listed} row */
function numberCell({ id, isCreditNote }) {
  return el(
    'div.invoice-number',
    link(invoicePath(id), printedNumber(id)),
    isCreditNote && el('small', t('sheet.creditNote')),
  );
}
