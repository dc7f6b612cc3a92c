// Labels for values that several roles display.
/** @import { Address, Form, Quantity, Trade } from './town.js' */
import { formatMoney } from '../kit/kit.js';
import { t } from './texts.js';

/** @type {Trade[]} */
export const TRADES = ['CLOTHES', 'TOYS', 'BICYCLES', 'SPORT', 'CULTURE', 'SCHOOL'];

/** @type {Form[]} */
export const FORMS = ['BUDGET', 'PASS', 'USES', 'BILLS', 'ON_REQUEST'];

/** @type {Form[]} those that are spent at a till */
export const TILL_FORMS = ['BUDGET', 'PASS', 'USES'];

/**
 * @param {Trade} trade
 * @returns {string} without a capital
 */
export function tradeName(trade) {
  return t(`trade.${trade}`);
}

/**
 * @param {Form} form
 * @returns {string}
 */
export function formName(form) {
  return t(`form.${form}`);
}

/**
 * @param {Quantity} quantity
 * @returns {string} such as "€12.50" or "3 visits"
 */
export function quantityText({ measure, units }) {
  return measure === 'USES' ? t('quantity.uses', { count: Number(units) }) : formatMoney(units);
}

/**
 * @param {Address} address
 * @returns {boolean} whether the server has replaced it by a mask, as `SecretAddresses` does
 */
export function isWithheld({ street }) {
  return street === '***';
}

/**
 * @param {Address} address
 * @returns {string} on one line
 */
export function addressText(address) {
  const { street, number, postcode, place } = address;
  return isWithheld(address) ? t('address.withheld') : `${street} ${number}, ${postcode} ${place}`;
}
