// A request to pay back school costs, as both the family and the officer see it.
/** @import { Claim, Content } from '../types.js' */
import { el } from '../../parts.js';
import { ADVICE, EXPENSES } from '../texts/labels.js';
import { t } from '../texts/texts.js';
import { formatEuros } from './amounts.js';
import { formatDay } from './format.js';
import { badge, spread } from './widgets.js';

/**
 * What was asked, how far the request is, and why it was decided so.
 * @param {Claim} request
 * @returns {Content}
 */
export function claimLine({ claim, child, amount, booking }) {
  const subject = [EXPENSES[claim.expense], el('small', `${child}, ${formatDay(claim.date)}`)];
  const grounds = claim.ruling ? t('claim.ruling', { reason: claim.ruling.reason }) : ADVICE[claim.advice];
  return [
    spread(subject, el('b', formatEuros(amount))),
    bookingBadge(booking),
    booking !== 'CLAIMED' && el('p', grounds),
  ];
}

/** @param {Claim['booking']} booking */
function bookingBadge(booking) {
  switch (booking) {
    case 'CLAIMED':
      return badge('warn', t('claim.open'));
    case 'PAID':
      return badge('good', t('claim.approved'));
    case 'CANCELLED':
      return badge('bad', t('claim.declined'));
  }
}
