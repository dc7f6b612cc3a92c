// User-entered amounts: euros or a whole number of visits.
/** @import { Quantity } from '../common/town.js' */
import { ensure, formatDecimal, inputField, moneyField, parseCents } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * The field `amount`.
 * @param {Quantity['measure']} measure
 * @param {{units?: number, autofocus?: boolean, label?: string}} [options] `units` are filled in
 * @returns {HTMLElement}
 */
export function amountField(measure, { units, autofocus, label } = {}) {
  if (measure === 'USES') {
    const whole = { type: 'number', min: 1, max: 999, value: units ?? 1, autofocus };
    return inputField(label ?? t('amount.visits'), 'amount', whole);
  }
  const value = units === undefined ? '' : formatDecimal(units);
  return moneyField(label ?? t('amount.euros'), 'amount', { value, autofocus });
}

/**
 * @param {Quantity['measure']} measure
 * @param {string} typed
 * @returns {Quantity} at least one unit
 * @throws BadAmount
 */
export function parseAmount(measure, typed) {
  const units = measure === 'USES' ? Number(typed) : parseCents(typed);
  ensure(Number.isInteger(units) && units > 0, 'BadAmount');
  return { measure, units };
}
