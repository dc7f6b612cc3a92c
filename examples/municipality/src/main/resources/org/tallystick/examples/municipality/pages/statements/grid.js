// The grid for entering hours.
/** @import { Child } from '../../parts.js' */
/** @import { Rate } from './types.js' */
import { el, inputField, row, selectField } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{worker: string, rate: string, day: string, quantity: string}} Typed */

/** As `WorkerNames.MAX_LENGTH`. */
const MAX_NAME = 80;
const FIRST_ROWS = 2;

/** The attributes of a quantity field. Hours can also be typed as 7:30. */
export const QUANTITY = { type: 'number', step: 0.01, 'data-allows-time': true, inputmode: 'text', maxlength: 12 };

/**
 * @param {Rate[]} rates
 * @param {Typed[]} given filled in
 * @returns {{element: Child, rows: (values: Record<string, string>) => (Typed & {number: number})[]}}
 */
export function hoursGrid(rates, given) {
  const grid = el('div.hours');
  const names = Object.fromEntries(rates.map(({ name, unit }) => [name, `${name} (${t(`unit.${unit}`)})`]));

  /** @param {Partial<Typed>} typed */
  function addRow({ worker, rate = rates[0].name, day, quantity }) {
    const place = grid.children.length;
    const required = place === 0;
    const fields = [
      inputField(t('column.worker'), `worker${place}`, { value: worker, required, maxlength: MAX_NAME }),
      selectField(t('column.rate'), `rate${place}`, names, rate),
      inputField(t('grid.day'), `day${place}`, { value: day, required: false, type: 'date' }),
      inputField(t('column.quantity'), `quantity${place}`, { ...QUANTITY, value: quantity, required }),
    ];
    const label = t('grid.row', { number: place + 1 });
    grid.append(
      el('div', { role: 'group', 'aria-label': label }, el('span.soft', { 'aria-hidden': 'true' }, place + 1), fields),
    );
  }

  function addAndFocus() {
    addRow({});
    grid.lastElementChild?.querySelector('input')?.focus();
  }

  given.forEach(addRow);
  while (grid.children.length < FIRST_ROWS) {
    addRow({});
  }
  return {
    element: [grid, row(el('button', { type: 'button', onclick: addAndFocus }, t('grid.add')))],
    rows: (values) =>
      [...grid.children].map((_, place) => ({
        number: place + 1,
        worker: values[`worker${place}`],
        rate: values[`rate${place}`],
        day: values[`day${place}`],
        quantity: values[`quantity${place}`],
      })),
  };
}
