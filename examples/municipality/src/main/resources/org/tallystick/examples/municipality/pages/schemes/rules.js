// The rules of a scheme as a sentence, so that an officer can check them without reading a form.
/** @import { Offer } from '../common/town.js' */
import { quantityText, tradeName } from '../common/words.js';
import { formatDay, formatList } from '../kit/kit.js';
import { t } from './texts.js';

/** The placeholder for a missing value. */
const NOT_FILLED_IN = '…';

/**
 * @param {Offer} offer
 * @returns {string} who gets what, and for what
 */
export function describeOffer(offer) {
  const { minAge, maxAge, fullIncome, maxIncome } = offer;
  const amount = describeAmount(offer);
  const rules = t('rules.sentence', { minAge, maxAge, fullIncome, amount, purpose: describePurpose(offer) });
  return Number(maxIncome) > Number(fullIncome) ? `${rules} ${t('rules.taper', { maxIncome })}` : rules;
}

/**
 * @param {Offer} offer
 * @param {string} first such as "2027-03-05"; a date field is empty while it is incomplete
 * @param {string} last
 * @returns {string}
 */
export function describeRules(offer, first, last) {
  const [firstDay, lastDay] = [first, last].map((day) => (Date.parse(day) ? formatDay(day) : NOT_FILLED_IN));
  return `${describeOffer(offer)} ${t('rules.term', { firstDay, lastDay })}`;
}

/** @param {Offer} offer */
function describeAmount(offer) {
  const younger = quantityText(offer.amount);
  const older = quantityText(offer.olderAmount);
  return younger === older ? younger : t('rules.twoAmounts', { younger, older });
}

/** @param {Offer} offer */
function describePurpose(offer) {
  switch (offer.form) {
    case 'BILLS':
      return t('rules.costsWithBill');
    case 'ON_REQUEST':
      return t('rules.costsWithoutBill');
    case 'PASS':
      return t('rules.offers', { trades: formatList(offer.trades.map(tradeName)) || NOT_FILLED_IN });
    default:
      return formatList(offer.trades.map(tradeName)) || NOT_FILLED_IN;
  }
}
