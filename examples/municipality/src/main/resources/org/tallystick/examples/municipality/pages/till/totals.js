// A shop's daily sales totals for a period, and the accounting export.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/kit.js' */
import {
  card,
  dataTable,
  downloadCsv,
  el,
  form,
  formatDay,
  formatDecimal,
  formatIsoDay,
  formatIsoMoment,
  formatMoney,
  inputField,
  keyFigures,
  link,
  moneyColumn,
  pathTo,
  read,
  redraw,
  sum,
} from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{day: string, sales: number, paid: number, refunded: number, waiting: number}} DayTotal */
/** @typedef {'SALE' | 'REFUND' | 'PAYOUT' | 'PAYOUT_FAILED' | 'REPAYMENT' | 'WRITE_OFF'} MovementKind */
/** @typedef {{at: string, kind: MovementKind, title: string, number: number, cents: number}} Movement */

/**
 * @param {Record<string, string>} parameters the days `from` and `until`, which both count; this month by default
 * @returns {Promise<Child>}
 */
export async function drawTotals(parameters) {
  const today = formatIsoDay(Date.now());
  const { from = today.replace(/\d\d$/, '01'), until = today } = parameters;
  /** @type {DayTotal[]} */
  const days = await read('DayTotals', { first: from, last: until });
  /** @param {(day: DayTotal) => number} cents */
  const total = (cents) => formatMoney(sum(days.map(cents)));
  return [
    card(
      t('totals.period', { from, until }),
      keyFigures(
        [t('totals.paid'), total((day) => day.paid)],
        [t('sale.refunded'), total((day) => day.refunded)],
        [t('totals.net'), total((day) => day.paid - day.refunded)],
      ),
      dataTable({ name: t('totals.title'), columns: columns(), rows: days, empty: t('sales.none') }),
    ),
    card(t('totals.choose'), el('p', t('totals.exportHint')), periodForm(from, until)),
  ];
}

/** @returns {Column<DayTotal>[]} */
function columns() {
  /** @param {DayTotal} total */
  const linkToDay = ({ day }) => link(pathTo('till/sales', { day }), formatDay(day));
  return [
    { title: t('totals.day'), value: ({ day }) => day, show: linkToDay },
    { title: t('sales.tab'), value: ({ sales }) => sales, numeric: true },
    moneyColumn(t('totals.paid'), ({ paid }) => paid),
    moneyColumn(t('sale.refunded'), ({ refunded }) => refunded),
    moneyColumn(t('unbooked.waits'), ({ waiting }) => waiting),
  ];
}

/**
 * @param {string} from
 * @param {string} until
 */
function periodForm(from, until) {
  const fields = el(
    'div.pair',
    inputField(t('totals.from'), 'from', { type: 'date', value: from }),
    inputField(t('totals.until'), 'until', { type: 'date', value: until }),
  );
  return form(
    fields,
    { label: t('totals.show'), run: (days) => redraw(undefined, pathTo('till/totals', days)) },
    { label: t('totals.export'), run: (days) => exportMovements(days.from, days.until) },
  );
}

/**
 * Each line includes the running balance that the town owes, so the file reconciles with the payouts.
 * @param {string} first
 * @param {string} last
 */
async function exportMovements(first, last) {
  /** @type {{opening: number, movements: Movement[], next?: number}} */
  let page = await read('ListMovements', { first, last, skip: 0 });
  const movements = [...page.movements];
  while (page.next) {
    page = await read('ListMovements', { first, last, skip: page.next });
    movements.push(...page.movements);
  }
  let owed = page.opening;
  const rows = [
    [t('sale.time'), t('totals.kind'), t('sale.number'), t('sale.scheme'), t('amount.euros'), t('totals.owed')],
    [first, t('totals.opening'), '', '', '', formatDecimal(owed)],
  ];
  for (const { at, kind, number, title, cents } of movements) {
    owed += cents;
    const amounts = [cents, owed].map(formatDecimal);
    rows.push([formatIsoMoment(at), t(`movement.${kind}`), String(number || ''), title, ...amounts]);
  }
  downloadCsv(`${t('sales.tab')} ${first} ${last}`, rows);
}
