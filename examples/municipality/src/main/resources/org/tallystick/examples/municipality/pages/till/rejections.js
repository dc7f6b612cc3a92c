// Revert reasons worded for cashiers. Other roles have their own texts.
/** @import { Child } from '../../parts.js' */
/** @import { Problem } from '../kit/errors.js' */
import { quantityText } from '../common/words.js';
import { explain, note } from '../kit/kit.js';
import english from './en.js';
import { t } from './texts.js';

/**
 * @param {unknown} error
 * @returns {HTMLElement}
 */
export function explainAtTill(error) {
  const { reason, values } = /** @type {Problem} */ (error);
  if (reason === 'CardHasLess' && values) {
    return note('bad', t('charge.tooMuch', { most: quantityText({ measure: values.measure, units: values.units }) }));
  }
  const key = /** @type {keyof english} */ (`refusal.${reason}`);
  return Object.hasOwn(english, key) ? note('bad', t(key)) : explain(error);
}

/**
 * Wraps an action to show rejections with the cashier's texts.
 * @template {unknown[]} Arguments
 * @param {(...values: Arguments) => Promise<Child>} action
 * @returns {(...values: Arguments) => Promise<Child>}
 */
export function atTill(action) {
  return (...values) => action(...values).catch(explainAtTill);
}
