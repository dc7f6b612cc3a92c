// Bank account changes, and the auditor's full view of one shop.
/** @import { Child } from '../../parts.js' */
/** @import { Summary } from '../kit/orders.js' */
/** @import { Account, Party } from './names.js' */
import { listSchemes } from '../common/town.js';
import { card, dataTable, el, lines, link, linkButton, pathTo, read, row, timeColumn } from '../kit/kit.js';
import { accountText, holderAndIban, officersLink, officersOf, partyLink, partyName, yearRow } from './names.js';
import { payoutsCard } from './payouts.js';
import { t } from './texts.js';

/** @typedef {{at: string, payee: Party, before?: Account, after?: Account, order?: Summary}} Change */
/** @typedef {{from: string, until: string, changes: Change[]}} ChangePage */

/**
 * @param {string} title
 * @param {(change: Change) => Account | undefined} accountOf
 * @param {string} ofFamily
 * @returns {import('../kit/kit.js').Column<Change>}
 */
function accountColumn(title, accountOf, ofFamily) {
  /** @type {(change: Change) => string} */
  const value = (change) => {
    const account = accountOf(change);
    const without = change.payee.isShop ? t('accounts.first') : ofFamily;
    return account ? accountText(account) : without;
  };
  /** @type {(change: Change) => Child} */
  const show = (change) => {
    const account = accountOf(change);
    return account ? holderAndIban(account) : value(change);
  };
  return { title, value, show };
}

/** @type {import('../kit/kit.js').Column<Change>[]} */
const COLUMNS = [
  { title: t('payouts.payee'), value: ({ payee }) => partyName(payee), show: ({ payee }) => partyLink(payee) },
  timeColumn(t('lines.when'), ({ at }) => at),
  accountColumn(t('accounts.before'), ({ before }) => before, t('payouts.private')),
  accountColumn(t('accounts.after'), ({ after }) => after, t('accounts.changed')),
  { title: t('accounts.officers'), value: ({ order }) => officersOf(order), show: ({ order }) => officersLink(order) },
];

/**
 * @param {Record<string, string>} parameters the last day `until`
 * @returns {Promise<Child>}
 */
export async function drawAccounts({ until }) {
  /** @type {ChangePage} */
  const page = await read('ListAccountChanges', { until });
  const name = t('accounts.title');
  return [
    el('p', t('accounts.intro')),
    card(null, dataTable({ name, columns: COLUMNS, rows: page.changes, empty: t('accounts.none'), exportAs: name })),
    yearRow('audit/accounts', page),
  ];
}

/**
 * @param {Record<string, string>} parameters the `id` of a shop's account
 * @returns {Promise<Child>}
 */
export async function drawPayee({ id }) {
  /** @type {ChangePage} */
  const { changes } = await read('ListAccountChanges', { shop: id });
  const sales = (await listSchemes()).map(({ scheme, offer }) =>
    link(pathTo('audit/lines', { scheme: scheme.name, posting: 'PAID', shop: id }), offer.title),
  );
  return [
    el('p.lead', el('bdi', partyName(changes[0]?.payee ?? { account: id, isShop: true }))),
    changes.length > 0 && row(linkButton(pathTo('audit/shop', { account: id }), t('payee.dossier'))),
    card(t('accounts.tab'), dataTable({ name: t('accounts.tab'), columns: COLUMNS.slice(1), rows: changes })),
    await payoutsCard({ payee: id }),
    card(t('payee.sales'), lines(sales)),
  ];
}
