// Shows a form's errors: a summary above the fields, which takes the focus, and a message at each field.
// It has no texts and few imports, so that a page outside the kit's frame can use it too.
import { el } from '../../js/page/elements.js';

/** @import { Child } from '../../js/page/elements.js' */

/**
 * @typedef {object} FormError
 * @property {Child} message text, if there is a field
 * @property {HTMLElement} [field] an input, select, text area or fieldset
 */

let errorCount = 0;

/**
 * The text of a field's label or legend, without its hint.
 * @param {HTMLElement} field
 */
function labelOf(field) {
  const label = field.closest('label') ?? field.querySelector('legend');
  const parts = [...(label?.childNodes ?? [])].filter(
    (node) => !(node instanceof Element && node.matches('small, input, select, textarea, .field-error')),
  );
  const text = parts.map((node) => node.textContent).join('');
  return (text.trim() || (field.ariaLabel ?? '')).replace(/[.:]$/, '');
}

/**
 * @param {HTMLElement} field
 * @param {Child} message
 */
function markField(field, message) {
  const text = el('span.field-error', { id: `field-error-${++errorCount}` }, message);
  const legend = field.querySelector('legend');
  if (legend) {
    legend.after(text);
  } else {
    ((field.matches('[type=checkbox], [type=radio]') && field.closest('label')) || field).before(text);
    field.setAttribute('aria-invalid', 'true');
  }
  field.dataset.error = text.id;
  field.setAttribute('aria-describedby', `${text.id} ${field.getAttribute('aria-describedby') ?? ''}`.trim());
  field.closest('details')?.setAttribute('open', '');
  field.addEventListener('input', () => unmarkField(field), { once: true });
  return text;
}

/** @param {HTMLElement} field */
function unmarkField(field) {
  const id = field.dataset.error;
  if (id) {
    document.getElementById(id)?.remove();
    field.setAttribute('aria-describedby', field.getAttribute('aria-describedby')?.replace(id, '').trim() ?? '');
    field.removeAttribute('aria-invalid');
    delete field.dataset.error;
  }
}

/** @param {FormError} error */
function summaryItem({ field, message }) {
  if (!field) {
    return el('li', message);
  }
  const label = labelOf(field);
  const { id } = markField(field, message);
  /** @param {Event} event the fragment of the address belongs to the router */
  const onclick = (event) => {
    event.preventDefault();
    field.focus({ preventScroll: true });
    field.scrollIntoView({ block: 'center' });
  };
  return el('li', el('a', { href: `#${id}`, onclick }, label && [label, label.endsWith('?') ? ' ' : ': '], message));
}

/**
 * Removes the summary and the messages of `showErrors`.
 * @param {HTMLElement} form
 */
export function clearErrors(form) {
  form.querySelector(':scope > .error-summary')?.remove();
  form.querySelectorAll('[data-error]').forEach((field) => unmarkField(/** @type {HTMLElement} */ (field)));
}

/**
 * Replaces a form's errors, and focuses their summary.
 * @param {HTMLElement} form or any element that contains the fields
 * @param {string} heading such as "There is a problem"
 * @param {FormError[]} errors
 */
export function showErrors(form, heading, errors) {
  clearErrors(form);
  const content = el('div', { role: 'alert' }, el('strong', heading), el('ul', errors.map(summaryItem)));
  const summary = el('div.note.bad.error-summary', { tabindex: -1 }, content);
  form.prepend(summary);
  summary.focus();
}
