// The rules of a scheme as a sentence, so that an officer can check them without reading a form.
/** @import { Offer } from '../types.js' */
import { formatUnits } from '../common/amounts.js';
import { formatList } from '../common/format.js';
import { TRADES } from '../texts/labels.js';
import { t } from '../texts/texts.js';

/** Stands for a part that the officer has not filled in yet. */
export const NOT_FILLED_IN = '…';

/**
 * @param {Offer} offer
 * @param {string} firstDay in words
 * @param {string} lastDay in words
 * @returns {string}
 */
export function describeRules(offer, firstDay, lastDay) {
  const { minAge, maxAge, fullIncome, maxIncome } = offer;
  const rules = t('rules.sentence', {
    minAge,
    maxAge,
    fullIncome,
    amount: describeAmount(offer),
    purpose: describePurpose(offer),
    firstDay,
    lastDay,
  });
  return maxIncome > fullIncome ? `${rules} ${t('rules.taper', { maxIncome })}` : rules;
}

/** @param {Offer} offer */
function describeAmount(offer) {
  const younger = formatUnits(offer, offer.amount);
  const older = formatUnits(offer, offer.olderAmount);
  return younger === older ? younger : t('rules.twoAmounts', { younger, older });
}

/** @param {Offer} offer */
function describePurpose(offer) {
  switch (offer.form) {
    case 'BILLS':
      return t('rules.costsWithBill');
    case 'ON_REQUEST':
      return t('rules.costsWithoutBill');
    default:
      return formatList(offer.trades.map((trade) => TRADES[trade])) || NOT_FILLED_IN;
  }
}
