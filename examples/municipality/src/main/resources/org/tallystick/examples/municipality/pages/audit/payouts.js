// Payout periods, and each payout with its account, its officers and its reported bank status.
/** @import { Child } from '../../parts.js' */
/** @import { Summary } from '../kit/orders.js' */
/** @import { Account, Party } from './names.js' */
import { listSchemes } from '../common/town.js';
import { badge, card, dataTable, el, formatDay, link, linkButton, moneyColumn, pathTo, read, row } from '../kit/kit.js';
import { accountText, holderAndIban, officersLink, officersOf, orderFinder, partyLink, partyName } from './names.js';
import { t } from './texts.js';

/** @typedef {{period: number, closed?: string, payouts: number, total: number, ordered: number, undone: number}} Period */
/** @typedef {{settlement: 'DEBITED' | 'RETURNED' | 'REJECTED', at: string, order?: string}} BankStep */

/**
 * As `AuditOperations.AuditedPayout`.
 * @typedef {object} Payout
 * @property {number} period
 * @property {{name: string}} scheme
 * @property {Party} payee
 * @property {number} cents
 * @property {Account} [account]
 * @property {string} order
 * @property {BankStep[]} steps
 */

const PERIODS = 50;

/** @param {{period: number}} item */
function periodLink({ period }) {
  return link(pathTo('audit/paid-out', { period }), t('payouts.number', { period }));
}

/**
 * @param {Record<string, string>} parameters `before` is the number of a period
 * @returns {Promise<Child>}
 */
export async function drawPeriods({ before }) {
  /** @type {Period[]} */
  const rows = await read('ListPeriodTotals', { before });
  /** @type {import('../kit/kit.js').Column<Period>[]} */
  const columns = [
    { title: t('payouts.period'), value: ({ period }) => period, show: periodLink },
    { title: t('payouts.closed'), show: ({ closed }) => (closed ? formatDay(closed) : t('payouts.open')) },
    { title: t('payouts.title'), value: ({ payouts }) => payouts, numeric: true },
    moneyColumn(t('lines.amount'), ({ total }) => total),
    moneyColumn(t('payouts.noDebit'), ({ ordered }) => ordered),
    moneyColumn(t('payouts.undone'), ({ undone }) => undone),
  ];
  const older = pathTo('audit/periods', { before: rows.at(-1)?.period });
  return [
    el('p', t('payouts.intro')),
    card(null, dataTable({ name: t('payouts.title'), columns, rows, empty: t('payouts.none'), pageSize: PERIODS })),
    rows.length === PERIODS && row(linkButton(older, t('lines.next'))),
  ];
}

/**
 * @param {Record<string, string>} parameters the number of the `period`
 * @returns {Promise<Child>}
 */
export async function drawPeriod({ period }) {
  return (await payoutsCard({ period })) || el('p', t('payouts.none'));
}

/**
 * All payouts of a period or of a payee.
 * @param {{period?: string, payee?: string}} wanted
 * @returns {Promise<Child>} nothing if there are none
 */
export async function payoutsCard(wanted) {
  /** @type {{payouts: Payout[], orders: Summary[], next?: number}[]} */
  const pages = [];
  do {
    pages.push(await read('ListAuditedPayouts', { ...wanted, skip: pages.at(-1)?.next ?? 0 }));
  } while (pages.at(-1)?.next);
  const rows = pages.flatMap(({ payouts }) => payouts);
  const titles = new Map((await listSchemes()).map(({ scheme, offer }) => [scheme.name, offer.title]));
  const orderOf = orderFinder(pages.flatMap(({ orders }) => orders));
  /** @type {import('../kit/kit.js').Column<Payout>[]} */
  const columns = [
    wanted.period
      ? { title: t('payouts.payee'), value: ({ payee }) => partyName(payee), show: ({ payee }) => partyLink(payee) }
      : { title: t('payouts.period'), value: ({ period }) => period, show: periodLink },
    { title: t('payouts.scheme'), value: ({ scheme }) => titles.get(scheme.name) ?? scheme.name },
    moneyColumn(t('lines.amount'), ({ cents }) => cents),
    { title: t('payouts.account'), value: accountOf, show: accountCell },
    {
      title: t('payouts.orderedBy'),
      value: ({ order }) => officersOf(orderOf(order)),
      show: ({ order }) => officersLink(orderOf(order)),
    },
    { title: t('payouts.bank'), value: settlementOf, show: (payout) => bankCell(payout, orderOf) },
  ];
  const name = wanted.period ? t('payouts.number', { period: wanted.period }) : t('payouts.title');
  return rows.length > 0 && card(name, dataTable({ name, columns, rows, exportAs: name }));
}

/** @param {Payout} payout */
function accountOf({ account, payee }) {
  if (account) {
    return accountText(account);
  }
  return t(payee.isShop ? 'payouts.unknownAccount' : 'payouts.private');
}

/** @param {Payout} payout */
function accountCell(payout) {
  if (payout.account) {
    return holderAndIban(payout.account);
  }
  return payout.payee.isShop ? badge('bad', accountOf(payout)) : accountOf(payout);
}

/** @param {Payout} payout */
function settlementOf({ steps }) {
  const last = steps.at(-1);
  return last ? t(`settlement.${last.settlement}`) : t('payouts.noDebit');
}

/**
 * @param {Payout} payout
 * @param {(id: string) => Summary | undefined} orderOf
 */
function bankCell({ steps }, orderOf) {
  if (steps.length === 0) {
    return badge('warn', t('payouts.noDebit'));
  }
  return steps.map(({ settlement, at, order }) =>
    el(
      'div',
      badge(settlement === 'DEBITED' ? 'good' : 'bad', t(`settlement.${settlement}`)),
      el('div', el('small', formatDay(at), ', ', order ? officersLink(orderOf(order)) : t('payouts.fromStatement'))),
    ),
  );
}
