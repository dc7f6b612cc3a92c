// Outstanding balances per party, the orders that pay or net them, and the settlements.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/kit.js' */
/** @import { Discrepancy } from './bank.js' */
/** @import { Item, Named, Settlement } from './parts.js' */
import {
  badge,
  buttons,
  card,
  dataTable,
  disclosure,
  el,
  form,
  formatDay,
  formatIsoDay,
  formatMonth,
  lines,
  link,
  linkButton,
  moneyColumn,
  pathInRole,
  read,
  redraw,
  row,
  saveAndRedraw,
  selectField,
  spread,
} from '../kit/kit.js';
import { discrepancyCard, statementCard } from './bank.js';
import { OWN_TURN, balanceText, itemTable, stageBadge } from './parts.js';
import { t } from './texts.js';

/**
 * As `SettlementOperations.PartyBalance`.
 * @typedef {object} Balance
 * @property {string} party
 * @property {string} name
 * @property {Item[]} items
 * @property {number} [payment]
 * @property {number} [netting]
 * @property {boolean} isPrepared
 */

/**
 * As `SettlementOperations.BalanceSheet`.
 * @typedef {object} Sheet
 * @property {Balance[]} parties
 * @property {string[]} periods
 * @property {Settlement[]} settlements
 * @property {Discrepancy[]} discrepancies
 * @property {boolean} mayOrder
 */

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawPayments(parameters) {
  const until = parameters.until || undefined;
  /** @type {Sheet} */
  const sheet = await read('ShowBalances', { until });
  const toDo = sheet.settlements.filter(({ stage }) => OWN_TURN.includes(stage));
  return [
    row(linkButton(pathInRole('books'), t('link.title'))),
    toDo.length > 0 && card(t('payments.toDo'), lines(toDo.map(toDoLine))),
    discrepancyCard(sheet.discrepancies),
    openCard(sheet, until),
    statementCard(),
    card(t('settlements.title'), settlementTable(sheet.settlements)),
  ];
}

/** @param {Settlement} settlement */
function toDoLine({ number, stage, name, cents }) {
  const text = t(`toDo.${/** @type {Named<'toDo'>} */ (stage)}`, { name });
  return spread(link(pathInRole('settlement', { number }), text), el('b', balanceText(cents)));
}

/**
 * @param {Sheet} sheet
 * @param {string} [until] the last period that counts
 */
function openCard({ parties, periods, mayOrder }, until) {
  const payable = parties.filter(({ payment, isPrepared }) => payment !== undefined && !isPrepared);
  const payAll = { label: t('open.payAll', { count: payable.length }), run: () => pay(payable, until) };
  return card(
    t('open.title'),
    lines(
      parties.map((balance) => partyLine(balance, mayOrder, until)),
      t('open.none'),
    ),
    mayOrder && payable.length > 1 && buttons(payAll),
    !mayOrder && parties.length > 0 && el('p.soft', t('open.onlyBudgetHolders')),
    (periods.length > 1 || until) && periodChoice(periods, until),
  );
}

/**
 * @param {Balance[]} balances
 * @param {string} [until]
 */
function pay(balances, until) {
  return saveAndRedraw('PreparePayments', { payees: balances.map(({ party }) => ({ name: party })), until });
}

/**
 * @param {Balance} balance
 * @param {boolean} mayOrder
 * @param {string} [until]
 */
function partyLine(balance, mayOrder, until) {
  const { party, name, items, payment, netting, isPrepared } = balance;
  const left = items.reduce((total, { cents, ownWord }) => total + cents - Math.sign(cents) * ownWord, 0);
  const actions = [];
  if (netting !== undefined) {
    const run = () => saveAndRedraw('PrepareNetting', { other: { name: party }, until });
    actions.push({ label: t('open.net', { balance: balanceText(netting) }), run });
  }
  if (payment !== undefined) {
    actions.push({ label: t('open.pay', { cents: Math.abs(payment) }), run: () => pay([balance], until) });
  }
  const table = itemTable(name, items, { title: t('column.paid'), show: wordsOn });
  return el(
    'div.books-party',
    spread(el('h3', name), el('b', balanceText(left))),
    disclosure(t('open.items', { count: items.length }), table),
    isPrepared ? badge('warn', t('open.prepared')) : mayOrder && actions.length > 0 && buttons(...actions),
  );
}

/** @param {Item} item */
function wordsOn({ ownWord, otherWord }) {
  return [
    ownWord > 0 && el('div', t('item.ownWord', { cents: ownWord })),
    otherWord > 0 && el('div', t('item.otherWord', { cents: otherWord })),
    ownWord + otherWord === 0 && t('item.unpaid'),
  ];
}

/**
 * @param {string[]} periods
 * @param {string} [until]
 */
function periodChoice(periods, until) {
  const months = periods.map((period) => [period, formatMonth(period)]);
  const options = Object.fromEntries([['', t('open.allPeriods')], ...months]);
  /** @param {Record<string, string>} values */
  const run = (values) => redraw(null, pathInRole('payments', { until: values.until || undefined }));
  return form(selectField(t('open.until'), 'until', options, until), { label: t('open.show'), run });
}

/** @param {Settlement[]} rows */
function settlementTable(rows) {
  /** @type {Column<Settlement>[]} */
  const columns = [
    {
      title: t('column.reference'),
      value: ({ number }) => number,
      exported: ({ reference }) => reference,
      show: ({ number, reference }) => link(pathInRole('settlement', { number }), reference),
    },
    { title: t('column.party'), value: ({ name }) => name },
    { title: t('column.kind'), value: ({ isNetting }) => t(isNetting ? 'kind.NETTING' : 'kind.SETTLEMENT') },
    { title: t('column.date'), value: ({ at }) => formatIsoDay(at), show: ({ at }) => formatDay(at) },
    moneyColumn(t('column.amount'), ({ cents }) => cents),
    { title: t('column.state'), value: ({ stage }) => t(`stage.${stage}`), show: ({ stage }) => stageBadge(stage) },
  ];
  const name = t('settlements.title');
  return dataTable({ name, columns, rows, empty: t('settlements.none'), pageSize: 10, exportAs: name });
}
