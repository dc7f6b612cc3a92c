// The list of orders: open orders first, then finished ones.
import { card, link, session } from '../../../parts.js';
import { pathInRole } from '../address.js';
import { read } from '../operations.js';
import { aboutKit } from '../requests.js';
import { dataTable, timeColumn } from '../tables.js';
import { linkButton, row } from '../widgets.js';
import { kindOf, nameOf, stateBadge, stateText } from './parts.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { Summary } from '../orders.js' */
/** @import { Column } from '../tables.js' */

/** @typedef {{orders: Summary[], next?: string}} OrderPage */

/** The server's page size. */
const PAGE_SIZE = 50;

/** @type {Column<Summary>[]} */
const COLUMNS = [
  {
    title: t('common.what'),
    value: kindOf,
    show: (summary) => link(pathInRole('order', { id: summary.order }), kindOf(summary)),
  },
  { title: t('approvals.preparedBy'), value: ({ preparer }) => preparer && nameOf(preparer.staff) },
  timeColumn(t('common.when'), ({ preparer, expiresAt }) => preparer?.at ?? expiresAt),
  { title: t('approvals.state'), value: stateText, show: stateBadge },
  { title: t('approvals.steps'), value: ({ steps }) => steps, numeric: true },
];

/**
 * Counts how many of the 50 newest open orders await the user, meaning that another person prepared them.
 * @returns {Promise<number>}
 */
export async function countWaiting() {
  const { staff, organisation, responsible } = await aboutKit(session.client);
  if (organisation !== responsible) {
    return 0;
  }
  /** @type {OrderPage} */
  const { orders } = await read('ListOrders', { open: true });
  return orders.filter(({ state, preparer }) => state === 'PREPARED' && preparer?.staff.person !== staff?.person)
    .length;
}

/**
 * @param {Record<string, string>} parameters `openBefore` and `before` say where the two lists continue
 * @returns {Promise<Child>}
 */
export async function drawApprovals({ openBefore, before }) {
  /** @type {OrderPage[]} */
  const [open, ended] = await Promise.all([
    read('ListOrders', { open: true, before: openBefore }),
    read('ListOrders', { open: false, before }),
  ]);
  return [
    listCard(t('approvals.open'), open, 'openBefore'),
    ended.orders.length > 0 && listCard(t('approvals.ended'), ended, 'before'),
  ];
}

/**
 * @param {string} name
 * @param {OrderPage} page
 * @param {string} parameter that continues the list
 */
function listCard(name, { orders, next }, parameter) {
  return card(
    name,
    dataTable({ name, columns: COLUMNS, rows: orders, pageSize: PAGE_SIZE, empty: t('approvals.noneOpen') }),
    next && row(linkButton(pathInRole('approvals', { [parameter]: next }), t('common.older'))),
  );
}
