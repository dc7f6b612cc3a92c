// The form fields that residents and officers share.
/** @import { Child } from '../../parts.js' */
/** @import { Income } from './types.js' */
import {
  checkbox,
  el,
  ensure,
  fileToBase64,
  fill,
  form,
  moneyField,
  parseCents,
  redraw,
  spread,
  write,
} from '../kit/kit.js';
import { shrink } from '../requests/bill-form.js';
import { t } from './texts.js';

/** @import { Client } from '../../tallystick.js' */

/** As `ApplicationOperations.MAX_FILES`. */
const MAX_FILES = 5;

/** As `ApplicationOperations.MAX_SCHEMES`. */
const MAX_SCHEMES = 8;

/** In Base64, more would exceed the size of a request. */
const MAX_TOTAL_BYTES = 3_000_000;

const CENTS_PER_EURO = 100;
const MAX_REMARK_LENGTH = 1_000;

/** As `ApplicationIntake.MAX_TEXT_LENGTH`. */
export const MAX_TEXT_LENGTH = 2_000;

/**
 * @param {Partial<Income>} [income] is filled in
 * @returns {Child}
 */
export function incomeFields({ monthlyCents, hasPartner } = {}) {
  const euros = monthlyCents === undefined ? undefined : (monthlyCents / CENTS_PER_EURO).toFixed(2);
  return [
    checkbox(t('income.partner'), 'partner', { checked: hasPartner }),
    moneyField([t('income.monthly'), el('small', t('income.hint'))], 'income', { value: euros }),
  ];
}

/**
 * @param {Record<string, string>} values of a form with `incomeFields`
 * @returns {Income}
 */
export function typedIncome(values) {
  return { monthlyCents: parseCents(values.income), hasPartner: 'partner' in values };
}

/**
 * @param {string} label
 * @param {string} name
 * @param {number} [maxlength]
 * @returns {HTMLElement}
 */
export function optionalText(label, name, maxlength = MAX_REMARK_LENGTH) {
  return el('label', label, el('textarea', { name, rows: 2, maxlength }));
}

/**
 * @param {Record<string, string>} values of a form whose boxes are named `PREFIX-NUMBER`
 * @param {string} prefix
 * @returns {string[]} the values of those that are ticked
 */
export function ticked(values, prefix) {
  return Object.entries(values)
    .filter(([name]) => name.startsWith(`${prefix}-`))
    .map(([, value]) => value);
}

/**
 * @param {Record<string, string>} values of a form whose boxes are named `scheme-NUMBER`
 * @returns {{name: string}[]}
 */
export function tickedSchemes(values) {
  const names = ticked(values, 'scheme');
  ensure(names.length <= MAX_SCHEMES, 'TooManySchemes');
  return names.map((name) => ({ name }));
}

/**
 * A file field that adds to a list, since a phone's camera takes one photo at a time.
 * @returns {{element: Child, encode: () => Promise<string[]>}} `encode` returns the files in Base64
 */
export function evidencePicker() {
  /** @type {File[]} */
  const files = [];
  const list = el('ul.outcomes', { 'aria-live': 'polite' });
  const input = el('input', { type: 'file', accept: 'image/*,application/pdf', multiple: true });
  /** @param {File} file */
  const line = (file) => {
    const remove = () => {
      files.splice(files.indexOf(file), 1);
      fill(list, files.map(line));
      input.focus();
    };
    const label = t('evidence.removeFile', { name: file.name });
    return el(
      'li',
      spread(file.name, el('button', { type: 'button', onclick: remove, 'aria-label': label }, t('evidence.remove'))),
    );
  };
  input.addEventListener('change', () => {
    files.push(...(input.files ?? []));
    input.value = '';
    fill(list, files.map(line));
  });
  async function encode() {
    ensure(files.length <= MAX_FILES, 'EvidenceTooLarge');
    const isPdf = (/** @type {File} */ file) => file.type === 'application/pdf' || /\.pdf$/i.test(file.name);
    const contents = await Promise.all(files.map((file) => (isPdf(file) ? file : shrink(file))));
    ensure(contents.reduce((total, { size }) => total + size, 0) <= MAX_TOTAL_BYTES, 'EvidenceTooLarge');
    return Promise.all(contents.map(fileToBase64));
  }
  return { element: [el('label.drop', t('evidence.choose'), el('small', t('evidence.limits')), input), list], encode };
}

/**
 * @param {string} id of an open application
 * @param {Client} [client]
 * @returns {HTMLElement}
 */
export function moreEvidenceForm(id, client) {
  const picker = evidencePicker();
  const run = async () => {
    await write('AddEvidence', { id, evidence: await picker.encode() }, { client });
    await redraw(t('evidence.added'));
  };
  return form(picker.element, { label: t('evidence.send'), run });
}
