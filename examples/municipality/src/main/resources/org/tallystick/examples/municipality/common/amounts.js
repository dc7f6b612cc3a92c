// Amounts. A scheme counts in units, which are visits or cents, depending on the form of its offer.
/** @import { Offer } from '../types.js' */
import { t } from '../texts/texts.js';

const CENTS_PER_EURO = 100;

/**
 * Whether the units of an offer are visits instead of cents.
 * @param {Pick<Offer, 'form'>} offer
 * @returns {boolean}
 */
export function countsVisits(offer) {
  return offer.form === 'USES';
}

/**
 * @param {number} cents
 * @returns {string} such as "€12.50"
 */
export function formatEuros(cents) {
  return (cents / CENTS_PER_EURO).toLocaleString(t('locale.tag'), { style: 'currency', currency: 'EUR' });
}

/**
 * Euros as a bare number, for a form field or a spreadsheet.
 * @param {number} cents
 * @returns {string} such as "1250.00"
 */
export function formatDecimal(cents) {
  return (cents / CENTS_PER_EURO).toFixed(2).replace('.', t('locale.decimalSeparator'));
}

/**
 * @param {Pick<Offer, 'form'>} offer
 * @param {number} units
 * @returns {string} such as "3 visits" or "€12.50"
 */
export function formatUnits(offer, units) {
  if (!countsVisits(offer)) {
    return formatEuros(units);
  }
  return units === 1 ? t('amount.oneVisit') : t('amount.visits', { count: units });
}

/**
 * @param {string} typed euros, with a point or a comma before the cents
 * @returns {number}
 */
export function parseCents(typed) {
  return Math.round(CENTS_PER_EURO * Number(typed.replace(',', '.')));
}

/**
 * @param {Pick<Offer, 'form'>} offer
 * @param {string} typed visits or euros
 * @returns {number}
 */
export function parseUnits(offer, typed) {
  return countsVisits(offer) ? Number(typed) : parseCents(typed);
}
