// One entitlement on a family's screen: its grants, payments and corrections.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme, Quantity } from '../common/town.js' */
/** @import { Right } from './places.js' */
import { quantityText } from '../common/words.js';
import {
  badge,
  buttons,
  disclosure,
  el,
  fill,
  form,
  formatMoment,
  lines,
  read,
  saveAndRedraw,
  selectField,
  spread,
} from '../kit/kit.js';
import { lazyDisclosure, parseQuantity, quantityField, titleOf } from './parts.js';
import { t } from './texts.js';

/**
 * As `FamilyOperations.PaymentView`.
 * @typedef {object} Payment
 * @property {string} source
 * @property {string} number
 * @property {string} at
 * @property {string} shop
 * @property {'PHONE' | 'PHONE_OFFLINE' | 'CARD_AND_PIN' | 'COUPON' | 'CLAIM' | 'ORDER'} basis
 * @property {'RESERVED' | 'HELD' | 'CLAIMED' | 'PAID' | 'CANCELLED'} booking
 * @property {Quantity} amount
 * @property {Quantity} refunded
 */

/** @typedef {{at: string, granted: Quantity, ground: 'DECISION' | 'MISTAKE' | 'REVIEW' | 'OBJECTION'}} Grant */
/** @typedef {{grants: Grant[], payments: Payment[], hasMore: boolean}} Story */

/**
 * @param {Right} right
 * @param {ListedScheme[]} schemes
 * @returns {HTMLElement}
 */
export function rightPart(right, schemes) {
  const summary = [
    `${titleOf(schemes, right.scheme)}: `,
    el('b', quantityText(right.left)),
    ' ',
    t(right.hasEnded ? 'right.lapsed' : 'right.left', { granted: quantityText(right.granted) }),
    right.blocked && [' ', badge('bad', t('right.blocked'))],
  ];
  return lazyDisclosure(summary, async () => {
    /** @type {Story} */
    const story = await read('RightHistory', { right: right.id, skip: 0 });
    return [
      el('h3', t('right.payments')),
      paymentLines(right, story, 0),
      el('h3', t('right.grants')),
      lines(story.grants.map(grantLine)),
      !right.hasEnded && disclosure(t('right.correct'), correctionForm(right)),
      blockButton(right),
    ];
  });
}

/** @param {Grant} grant */
function grantLine({ at, granted, ground }) {
  return spread([t(`ground.${ground}`), el('small', formatMoment(at))], el('b', quantityText(granted)));
}

/**
 * @param {Right} right
 * @param {Story} story
 * @param {number} skipped
 * @returns {Child}
 */
function paymentLines(right, { payments, hasMore }, skipped) {
  const older = el('div');
  const skip = skipped + payments.length;
  const showOlder = async () => {
    fill(older, paymentLines(right, await read('RightHistory', { right: right.id, skip }), skip));
  };
  fill(older, hasMore && buttons({ label: t('common.older'), run: showOlder }));
  return [lines(payments.map(paymentLine), t('right.noPayments')), older];
}

/** @param {Payment} payment */
function paymentLine({ source, number, at, shop, basis, booking, amount, refunded }) {
  const reverse = {
    label: t('right.askReversal'),
    run: () => saveAndRedraw('ReversePayment', { payment: { source, number } }),
  };
  const what = [
    shop || t('right.bill'),
    booking !== 'PAID' && [' ', badge('warn', t(`booking.${booking}`))],
    Number(refunded.units) > 0 && [' ', badge('good', t('right.refunded', { amount: quantityText(refunded) }))],
    el('small', `${formatMoment(at)}, ${t(`basis.${basis}`)}`),
  ];
  const isOpen = booking !== 'CANCELLED' && Number(refunded.units) < Number(amount.units);
  return [
    spread(what, el('b', quantityText(amount))),
    isOpen && disclosure(t('right.dispute'), el('p', t('right.reversalExplained')), buttons(reverse)),
  ];
}

/**
 * A correction has no free text, because its reason is stored on-chain permanently.
 * @param {Right} right
 */
function correctionForm({ id, granted }) {
  const grounds = { REVIEW: t('ground.REVIEW'), MISTAKE: t('ground.MISTAKE'), OBJECTION: t('ground.OBJECTION') };
  return form([quantityField(granted), selectField(t('right.ground'), 'ground', grounds)], {
    label: t('right.askCorrection'),
    run: ({ amount, ground }) =>
      saveAndRedraw('CorrectRight', { right: id, granted: parseQuantity(granted.measure, amount), ground }),
  });
}

/** @param {Right} right */
function blockButton({ id, blocked }) {
  return blocked
    ? buttons({ label: t('right.askUnblock'), run: () => saveAndRedraw('LiftBlock', { right: id }) })
    : buttons({
        label: t('right.block'),
        run: () => saveAndRedraw('BlockRights', { rights: [id] }, t('right.isBlocked')),
      });
}
