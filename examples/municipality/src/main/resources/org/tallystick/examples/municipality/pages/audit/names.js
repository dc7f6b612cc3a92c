// Named links to shops, entitlements, orders and officers.
/** @import { Child } from '../../parts.js' */
/** @import { Staff, Summary } from '../kit/orders.js' */
import { el, formatDay, link, linkButton, pathTo, row } from '../kit/kit.js';
import { kindOf, nameOf, shortId } from '../kit/oversight/parts.js';
import { printedIban } from '../payouts/rows.js';
import { t } from './texts.js';

/** @typedef {{account: string, isShop: boolean, name?: string}} Party */
/** @typedef {{holder: string, iban: string}} Account */

/**
 * @param {Party} party
 * @returns {string}
 */
export function partyName({ account, isShop, name }) {
  return name ?? t(isShop ? 'names.unknownShop' : 'names.right', { id: shortId(account) });
}

/**
 * @param {Party} party
 * @returns {Child}
 */
export function partyLink(party) {
  return link(pathTo(party.isShop ? 'audit/payee' : 'audit/right', { id: party.account }), el('bdi', partyName(party)));
}

/**
 * @param {Account} account
 * @returns {string}
 */
export function accountText({ holder, iban }) {
  return `${iban}, ${holder}`;
}

/**
 * @param {Account} account
 * @returns {Child} for a table; a narrow one breaks the number between its groups
 */
export function holderAndIban({ holder, iban }) {
  return [el('div.iban', printedIban(iban)), el('small', el('bdi', holder))];
}

/**
 * @param {Summary | undefined} order
 * @returns {string} its preparer and its approver
 */
export function officersOf(order) {
  if (!order?.preparer) {
    return t('names.noOrder');
  }
  const first = nameOf(order.preparer.staff);
  return order.approver ? t('names.both', { first, second: nameOf(order.approver.staff) }) : first;
}

/**
 * @param {Summary | undefined} order
 * @returns {Child} the officers, as a link to the order
 */
export function officersLink(order) {
  return order ? link(pathTo('audit/order', { id: order.order }), officersOf(order)) : officersOf(order);
}

/**
 * @param {Summary} order
 * @returns {Child} its kind as a link, and its officers
 */
export function orderLink(order) {
  return [link(pathTo('audit/order', { id: order.order }), kindOf(order)), ` (${officersOf(order)})`];
}

/**
 * @param {Staff} staff
 * @returns {Child} a link to all that the person has done
 */
export function personLink(staff) {
  return link(pathTo('audit/journal', { person: staff.person }), nameOf(staff));
}

/**
 * @param {Summary[]} orders
 * @returns {(id: string | undefined) => Summary | undefined}
 */
export function orderFinder(orders) {
  const byId = new Map(orders.map((order) => [order.order, order]));
  return (id) => byId.get(id ?? '');
}

/**
 * Shows the selected year, with a link to the previous one.
 * @param {string} screen
 * @param {{from: string, until: string}} year
 * @returns {Child}
 */
export function yearRow(screen, { from, until }) {
  const before = new Date(from);
  before.setUTCDate(before.getUTCDate() - 1);
  const earlier = pathTo(screen, { until: before.toISOString().slice(0, from.length) });
  return row(
    el('span.soft', t('names.year', { from: formatDay(from), until: formatDay(until) })),
    linkButton(earlier, t('names.yearBefore')),
  );
}
