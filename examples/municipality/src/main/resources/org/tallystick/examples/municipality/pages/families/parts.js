// Shared components of these screens.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme, Quantity } from '../common/town.js' */
import {
  checkbox,
  disclosure,
  el,
  explain,
  fill,
  formatDecimal,
  inputField,
  moneyField,
  parseCents,
} from '../kit/kit.js';
import { t } from './texts.js';

/**
 * A collapsible section that loads from the server when the user first expands it.
 * @param {Child} summary
 * @param {() => Promise<Child>} load
 * @returns {HTMLElement}
 */
export function lazyDisclosure(summary, load) {
  const body = el('div');
  const element = disclosure(summary, body);
  element.addEventListener('toggle', async () => fill(body, await load().catch(explain)), { once: true });
  return element;
}

/**
 * One checkbox per active scheme.
 * @param {ListedScheme[]} schemes
 * @param {string} [ticked] the name of one
 * @returns {HTMLElement}
 */
export function schemeBoxes(schemes, ticked) {
  const boxes = schemes
    .filter(({ hasEnded }) => !hasEnded)
    .map(({ scheme, offer }) => checkbox(offer.title, `scheme:${scheme.name}`, { checked: scheme.name === ticked }));
  return el('fieldset', el('legend', t('common.schemes')), boxes);
}

/**
 * @param {Record<string, string>} values of a form with `schemeBoxes`
 * @returns {{name: string}[]}
 */
export function tickedSchemes(values) {
  const keys = Object.keys(values).filter((key) => key.startsWith('scheme:'));
  return keys.map((key) => ({ name: key.slice('scheme:'.length) }));
}

/**
 * @param {ListedScheme[]} schemes
 * @param {{name: string}} scheme
 * @returns {string}
 */
export function titleOf(schemes, { name }) {
  return schemes.find(({ scheme }) => scheme.name === name)?.offer.title ?? name;
}

/**
 * The `amount` field, for money or visits.
 * @param {Quantity} quantity is filled in
 * @returns {HTMLElement}
 */
export function quantityField({ measure, units }) {
  return measure === 'USES'
    ? inputField(t('right.visits'), 'amount', { type: 'number', min: 0, value: units })
    : moneyField(t('right.amount'), 'amount', { value: formatDecimal(Number(units)) });
}

/**
 * @param {Quantity['measure']} measure
 * @param {string} typed
 * @returns {Quantity}
 */
export function parseQuantity(measure, typed) {
  return { measure, units: measure === 'USES' ? Number(typed) : parseCents(typed) };
}
