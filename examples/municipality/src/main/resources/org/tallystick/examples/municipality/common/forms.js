// Fields, forms and buttons. A button runs its action once at a time, and shows the result or the problem below it.
/** @import { Attributes } from '../../parts.js' */
/** @import { Content, Offer } from '../types.js' */
import { actionButton, el, output } from '../../parts.js';
import { t } from '../texts/texts.js';
import { countsVisits, formatDecimal } from './amounts.js';
import { formatIsoDay } from './format.js';
import { explain, row } from './widgets.js';

/**
 * A button outside a form. What `run` returns is shown.
 * @typedef {{label: string, run: () => Content | Promise<Content>}} Action
 */

/**
 * A button of a form. It gets the texts and the chosen files by the names of their fields; an unticked box is absent.
 * @typedef {object} FormAction
 * @property {string} label
 * @property {(values: Record<string, string>, files: Record<string, File>) => Content | Promise<Content>} run
 */

/**
 * A field that is required unless the attributes say otherwise.
 * @param {Content} label
 * @param {string} name
 * @param {Attributes} [attributes]
 * @returns {HTMLElement}
 */
export function inputField(label, name, attributes) {
  return el('label', label, el('input', { name, required: true, autocomplete: 'off', ...attributes }));
}

/**
 * A field for euros, with a point or a comma before the cents.
 * @param {Content} label
 * @param {string} name
 * @param {Attributes} [attributes]
 * @returns {HTMLElement}
 */
export function euroField(label, name, attributes) {
  const euros = { inputmode: 'decimal', pattern: '\\d{1,8}([.,]\\d{1,2})?', title: t('amount.example') };
  return inputField(label, name, { ...euros, ...attributes });
}

/**
 * A field for the units of a scheme, to be read with `parseUnits`.
 * @param {Offer} offer
 * @param {string} name
 * @param {{units?: number, label?: string, autofocus?: boolean}} [options] `units` are filled in
 * @returns {HTMLElement}
 */
export function unitsField(offer, name, { units, label, autofocus } = {}) {
  if (countsVisits(offer)) {
    return inputField(label ?? t('amount.visitsLabel'), name, { type: 'number', min: 0, value: units, autofocus });
  }
  return euroField(label ?? t('amount.eurosLabel'), name, { value: units && formatDecimal(units), autofocus });
}

/**
 * A field for a day up to today, with today filled in.
 * @param {string} label
 * @param {string} name
 * @returns {HTMLElement}
 */
export function pastDayField(label, name) {
  const today = formatIsoDay(Date.now());
  return inputField(label, name, { type: 'date', value: today, max: today });
}

/**
 * @param {string} label
 * @param {string} name
 * @param {Attributes} [attributes]
 * @returns {HTMLElement}
 */
export function checkbox(label, name, attributes) {
  return el('label', el('input', { type: 'checkbox', name, ...attributes }), label);
}

/**
 * A box that the user must tick before a step that is hard to undo.
 * @param {string} label
 * @returns {HTMLElement}
 */
export function confirmation(label) {
  return checkbox(label, 'sure', { required: true });
}

/**
 * A required text of several lines.
 * @param {Content} label
 * @param {string} name
 * @param {{text?: string, maxLength?: number}} [options] `text` is filled in
 * @returns {HTMLElement}
 */
export function textArea(label, name, { text, maxLength = 1_000 } = {}) {
  return el('label', label, el('textarea', { name, rows: 3, required: true, maxlength: maxLength }, text));
}

/**
 * @param {string} label
 * @param {string} name
 * @param {Record<string, string>} options the text of each value
 * @returns {HTMLElement}
 */
export function selectField(label, name, options) {
  const items = Object.entries(options).map(([value, text]) => el('option', { value }, text));
  return el('label', label, el('select', { name }, items));
}

/**
 * One button.
 * @param {Action} action
 * @param {HTMLElement} result where its result or problem is shown
 * @param {{primary?: boolean}} [options]
 * @returns {HTMLElement}
 */
export function button({ label, run }, result, { primary = false } = {}) {
  return actionButton(label, result, async () => run(), primary, explain);
}

/**
 * A row of buttons, and the place for their result.
 * @param {...Action} actions
 * @returns {HTMLElement[]}
 */
export function buttons(...actions) {
  const result = output();
  return [row(actions.map((action) => button(action, result))), result];
}

/**
 * A form, and the place for its result. The Enter key runs the first action.
 * @param {Content} fields
 * @param {...FormAction} actions
 * @returns {HTMLElement}
 */
export function form(fields, ...actions) {
  const result = output();
  const element = el('form', fields);
  const formButtons = actions.map(({ label, run }, index) => {
    const submit = () => {
      const { values, files } = readForm(element);
      return run(values, files);
    };
    return button({ label, run: submit }, result, { primary: index === 0 });
  });
  element.append(row(formButtons));
  return el('div', element, result);
}

/**
 * What is filled in, by the names of the fields.
 * @param {HTMLFormElement} element
 * @returns {{values: Record<string, string>, files: Record<string, File>}}
 */
export function readForm(element) {
  /** @type {{values: Record<string, string>, files: Record<string, File>}} */
  const filledIn = { values: {}, files: {} };
  for (const [name, entry] of new FormData(element)) {
    if (typeof entry === 'string') {
      filledIn.values[name] = entry;
    } else {
      filledIn.files[name] = entry;
    }
  }
  return filledIn;
}
