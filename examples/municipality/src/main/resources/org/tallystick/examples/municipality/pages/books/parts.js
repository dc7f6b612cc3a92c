// Shared components of these screens.
/** @import { Child } from '../../parts.js' */
/** @import { InvoiceId } from '../invoices/paths.js' */
/** @import { Column } from '../kit/kit.js' */
import { invoicePath, printedNumber } from '../invoices/paths.js';
import { badge, dataTable, el, formatDay, formatMoney, link, moneyColumn } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {keyof typeof import('./en.js').default} Key */

/**
 * The server-side names that have a translation under a given key prefix.
 * @template {string} Prefix
 * @template [Each=Key]
 * @typedef {Each extends `${Prefix}.${infer Name}` ? Name : never} Named
 */

/**
 * As `SettlementOperations.OpenItem`.
 * @typedef {object} Item
 * @property {InvoiceId} id
 * @property {string} reference
 * @property {Named<'kind'>} kind
 * @property {string} payBy
 * @property {number} cents
 * @property {number} ownWord
 * @property {number} otherWord
 */

/**
 * As `SettlementOperations.SettlementView`.
 * @typedef {object} Settlement
 * @property {number} number
 * @property {string} reference
 * @property {boolean} isNetting
 * @property {string} name
 * @property {number} cents
 * @property {string} at
 * @property {Named<'stage'>} stage
 */

/** The stages in which this organisation must act next. */
export const OWN_TURN = ['TO_SIGN', 'OVERTAKEN', 'TO_FETCH', 'HELD'];

/**
 * @param {Named<'stage'>} stage
 * @returns {HTMLElement}
 */
export function stageBadge(stage) {
  const text = t(`stage.${stage}`);
  if (stage === 'PAID') {
    return badge('good', text);
  }
  return OWN_TURN.includes(stage) ? badge('warn', text) : el('span.soft', text);
}

/**
 * Describes who has to pay.
 * @param {number} cents negative if this organisation does
 * @returns {string}
 */
export function balanceText(cents) {
  if (cents === 0) {
    return t('balance.even');
  }
  return t(cents < 0 ? 'balance.pay' : 'balance.receive', { cents: Math.abs(cents) });
}

/**
 * @param {string} name
 * @param {Item[]} rows
 * @param {...Column<Item>} further
 * @returns {HTMLElement}
 */
export function itemTable(name, rows, ...further) {
  /** @type {Column<Item>[]} */
  const columns = [
    {
      title: t('column.number'),
      value: ({ id }) => printedNumber(id),
      show: ({ id }) => link(invoicePath(id), printedNumber(id)),
    },
    { title: t('column.kind'), value: ({ kind }) => t(`kind.${kind}`) },
    { title: t('column.payBy'), value: ({ payBy }) => payBy, show: ({ payBy }) => formatDay(payBy) },
    moneyColumn(t('column.amount'), ({ cents }) => cents),
    ...further,
  ];
  return dataTable({ name, columns, rows, pageSize: 10 });
}

/**
 * @param {number} cents
 * @returns {Child} nothing for zero
 */
export function moneyUnlessZero(cents) {
  return cents !== 0 && formatMoney(cents);
}
