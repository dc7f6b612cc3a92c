// The form's rate and milestone lists. Field names end in their index, so a list is re-rendered when it changes.
/** @import { Child } from '../../parts.js' */
/** @import { Values } from './typed-terms.js' */
import { el, fill, find, inputField, readForm, row, selectField } from '../kit/kit.js';
import { t } from './texts.js';
import { positionsOf } from './typed-terms.js';

/** @typedef {'rate' | 'milestone'} List */

/** The contract's limits. */
const MAX_LINES = { rate: 16, milestone: 24 };

const PARTS = ['Name', 'Price', 'Unit'];
const UNITS = /** @type {const} */ (['HOUR', 'DAY', 'PIECE', 'KILOMETRE']);

/**
 * @param {Values} values
 * @param {List} list
 * @param {number} removed
 * @returns {Values} the fields of that list only
 */
function without(values, list, removed) {
  const kept = positionsOf(values, list).filter((place) => place !== removed);
  return Object.fromEntries(
    kept.flatMap((old, place) => PARTS.map((part) => [list + part + place, values[list + part + old]])),
  );
}

/**
 * @param {Values} values
 * @param {List} list
 * @param {number} place
 * @param {() => void} remove
 */
function line(values, list, place, remove) {
  /** @type {(part: string, label: string, attributes: object) => HTMLElement} */
  const field = (part, label, attributes) =>
    inputField(label, list + part + place, { value: values[list + part + place], required: false, ...attributes });
  const units = Object.fromEntries(UNITS.map((unit) => [unit, t(`unit.${unit}`)]));
  const name = t(`prices.line.${list}`, { number: place + 1 });
  return el(
    `div.price-line.${list}`,
    { role: 'group', 'aria-label': name },
    field('Name', name, { maxlength: 100, placeholder: t(`prices.example.${list}`) }),
    field('Price', t('prices.price'), { type: 'number', step: 0.01 }),
    list === 'rate' && selectField(t('prices.per'), `rateUnit${place}`, units, values[`rateUnit${place}`]),
    el(
      'button',
      { type: 'button', onclick: remove, 'aria-label': `${t('prices.remove')}: ${name}` },
      t('prices.remove'),
    ),
  );
}

/**
 * @param {Values} first
 * @returns {Child} for use inside a form
 */
export function priceLists(first) {
  const lists = /** @type {List[]} */ (['rate', 'milestone']);
  const regions = { rate: el('div'), milestone: el('div') };
  const typed = () => readForm(/** @type {HTMLFormElement} */ (regions.rate.closest('form'))).values;
  /** @param {List} list */
  const adder = (list) => el('button', { type: 'button', onclick: () => add(list) }, t(`prices.add.${list}`));
  const adders = { rate: adder('rate'), milestone: adder('milestone') };

  /** @type {(list: List, values: Values) => void} */
  function draw(list, values) {
    const places = positionsOf(values, list);
    /** @param {number} place */
    const remove = (place) => {
      draw(list, without(typed(), list, place));
      adders[list].focus();
    };
    fill(
      regions[list],
      places.map((place) => line(values, list, place, () => remove(place))),
    );
    adders[list].hidden = places.length >= MAX_LINES[list];
  }

  /** @param {List} list */
  function add(list) {
    const values = typed();
    const name = `${list}Name${positionsOf(values, list).length}`;
    draw(list, { ...values, [name]: '' });
    find(regions[list], `[name=${name}]`).focus();
  }

  lists.forEach((list) => draw(list, first));
  return [regions.rate, regions.milestone, row(adders.rate, adders.milestone)];
}
