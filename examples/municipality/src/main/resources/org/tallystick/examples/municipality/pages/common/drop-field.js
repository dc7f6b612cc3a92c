// A file input with drag-and-drop support.
import { el, fill, formatList } from '../kit/kit.js';
import { t } from './texts.js';

const MAX_NAMES_SHOWN = 3;

/** @param {File[]} files */
function namesOf(files) {
  if (files.length === 0) {
    return t('files.hint');
  }
  const isFew = files.length <= MAX_NAMES_SHOWN;
  return isFew ? formatList(files.map((file) => file.name)) : t('files.many', { count: files.length });
}

/**
 * A file drop zone. The native file input covers it entirely, so the browser handles keyboard input and drops.
 * @param {string} label
 * @param {string} name
 * @param {{multiple?: boolean, required?: boolean}} [attributes]
 * @returns {{element: HTMLElement, files: () => File[]}}
 */
export function dropField(label, name, attributes) {
  const chosen = el('span.soft', namesOf([]));
  /** @type {() => File[]} */
  const files = () => Array.from(input.files ?? []);
  const onchange = () => fill(chosen, namesOf(files()));
  const input = el('input', { type: 'file', name, onchange, ...attributes });
  return { element: el('label.drop', el('strong', label), chosen, input), files };
}
