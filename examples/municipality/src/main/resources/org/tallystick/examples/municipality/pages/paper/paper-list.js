// The list of coupons and PIN cards shown to families, officers and auditors.
/** @import { Child } from '../../parts.js' */
/** @import { Quantity } from '../common/town.js' */
/** @import { SignedBy } from '../shops/details.js' */
import { quantityText } from '../common/words.js';
import { badge, confirmation, disclosure, el, form, link, pathInRole, saveAndRedraw, spread } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * As `PaperOperations.PaperView`.
 * @typedef {object} Paper
 * @property {string} card
 * @property {string} right
 * @property {string} title
 * @property {'CARD' | 'COUPON'} medium
 * @property {'WORKS' | 'AWAITS_PIN' | 'LOCKED' | 'BLOCKED' | 'SPENT'} standing
 * @property {string} at
 * @property {Quantity} value
 * @property {Quantity} holds
 * @property {Quantity} [daily]
 * @property {{name: string, at: string, amount: Quantity, refunded: Quantity}[]} sales
 * @property {{order: string, preparer: SignedBy, approver: SignedBy}} [order]
 */

const TONES = { WORKS: 'good', AWAITS_PIN: 'warn', LOCKED: 'bad', BLOCKED: 'bad', SPENT: 'warn' };

const MARK_LENGTH = 4;

/**
 * Distinguishes a coupon from others of the same value. Printed on the coupon; not secret.
 * @param {string} account
 * @param {'en' | 'nl'} [spoken] the reader's language by default
 * @returns {string}
 */
export function couponMark(account, spoken) {
  return (spoken ? t.in(spoken) : t)('line.mark', { mark: account.slice(0, MARK_LENGTH).toUpperCase() });
}

/**
 * @param {Paper} paper
 * @returns {boolean} whether it holds credit
 */
export function isOpen({ standing }) {
  return standing !== 'BLOCKED' && standing !== 'SPENT';
}

/**
 * @param {Paper} paper
 * @param {...Child} actions
 * @returns {HTMLElement}
 */
export function paperLine(paper, ...actions) {
  const { medium, value, title, standing, at, holds, daily, sales, order } = paper;
  const signers = order && { preparer: order.preparer.staff.name, approver: order.approver.staff.name };
  const limits = daily && isOpen(paper) && t('line.limits', { holds: quantityText(holds), daily: quantityText(daily) });
  return el(
    'div.paper-line',
    spread(
      el('b', t(`medium.${medium}`, { value: quantityText(value) })),
      badge(TONES[standing], t(`standing.${standing}`)),
    ),
    el('p.soft', t('line.made', { title, at }), medium === 'COUPON' && [' · ', couponMark(paper.card)]),
    order && el('p', link(pathInRole('order', { id: order.order }), t('line.by', signers))),
    limits && el('p', limits),
    sales.map((sale) =>
      el(
        'p',
        t('line.sale', { amount: quantityText(sale.amount), name: sale.name, at: sale.at }),
        sale.refunded.units > 0 && ` ${t('line.refunded', { amount: quantityText(sale.refunded) })}`,
      ),
    ),
    actions,
  );
}

/**
 * @param {string} summary
 * @param {Paper[]} paper
 * @returns {Child} nothing if none of it holds credit
 */
export function blockForm(summary, paper) {
  const cards = paper.filter(isOpen).map(({ card }) => card);
  const run = () => saveAndRedraw('BlockPaper', { cards }, t('block.done'));
  return cards.length > 0 && disclosure(summary, form(confirmation(t('block.sure')), { label: t('block.now'), run }));
}
