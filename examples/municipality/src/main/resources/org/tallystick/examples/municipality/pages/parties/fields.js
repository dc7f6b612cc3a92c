// Forms with inline validation errors.
/** @import { Child } from '../../parts.js' */
/** @import { FormAction } from '../kit/forms.js' */
import { el, find, form, wordsFor } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * The same shape as the server's rejections.
 * @typedef {{reason?: string, values?: Record<string, any>}} Fault `values.field` is the name of a field
 */

/**
 * A label with a one-line hint.
 * @param {string} label
 * @param {string} hint
 * @returns {Child}
 */
export function withHint(label, hint) {
  return [label, el('small', hint)];
}

/**
 * A form whose actions may throw a validation error or an `AggregateError`. Errors without a field are shown as usual.
 * @param {Child} fields
 * @param {Record<string, string>} fieldOfReason for rejections that name no field
 * @param {...FormAction} actions
 * @returns {HTMLElement}
 */
export function formWithFaults(fields, fieldOfReason, ...actions) {
  /** @type {(action: FormAction) => FormAction} */
  const guarded = ({ label, run }) => ({
    label,
    async run(values, files) {
      element.querySelectorAll('[aria-invalid]').forEach(clearFault);
      try {
        return await run(values, files);
      } catch (error) {
        return showFaults(element, error, fieldOfReason);
      }
    },
  });
  const element = form(fields, ...actions.map(guarded));
  element.addEventListener('input', ({ target }) => target instanceof Element && clearFault(target));
  return element;
}

/** @param {Element} field */
function clearFault(field) {
  field.closest('label')?.querySelector('.field-fault')?.remove();
  field.removeAttribute('aria-invalid');
}

/**
 * @param {HTMLElement} element
 * @param {any} error
 * @param {Record<string, string>} fieldOfReason
 * @returns {Child} for screen readers; sighted readers are at the first field
 */
function showFaults(element, error, fieldOfReason) {
  /** @type {Fault[]} */
  const faults = error instanceof AggregateError ? error.errors : [error];
  for (const { reason = '', values } of faults) {
    const field = element.querySelector(`[name="${CSS.escape(values?.field ?? fieldOfReason[reason] ?? '')}"]`);
    const words = wordsFor('reason', reason, values);
    if (!field || !words) {
      throw faults[0];
    }
    clearFault(field);
    field.setAttribute('aria-invalid', 'true');
    field.after(el('span.field-fault', words));
    field.closest('details')?.setAttribute('open', '');
  }
  const first = find(element, '[aria-invalid]');
  first.focus();
  requestAnimationFrame(() => first.scrollIntoView({ block: 'center' })); // after the button has shown its result
  return el('p.soft', t('form.faults', { count: faults.length }));
}
