// Small UI components that complement the gateway's parts.js. Styled by kit.css.
import { el, fill, note } from '../../parts.js';
import { keepsStorage } from './browser.js';
import { t } from './texts.js';

/** @import { Child } from '../../parts.js' */

/**
 * The first element that matches a selector.
 * @param {ParentNode} parent
 * @param {string} selector
 * @param {HTMLElement} [fallback] returned if there is none; without a fallback that is a programming error
 * @returns {HTMLElement}
 */
export function find(parent, selector, fallback) {
  const found = parent.querySelector(selector) ?? fallback;
  if (!(found instanceof HTMLElement)) {
    throw new Error(`the page has no ${selector}`);
  }
  return found;
}

/**
 * Replaces the content of a region and focuses it.
 * @param {HTMLElement} region
 * @param {...Child} content
 */
export function showStep(region, ...content) {
  fill(region, content);
  region.tabIndex = -1;
  find(region, '[autofocus]', region).focus();
}

/**
 * A link to another screen that looks like a button.
 * @param {string} path such as `office/new`
 * @param {string} text
 * @param {{primary?: boolean}} [options] `primary` for the step that most users take
 * @returns {HTMLElement}
 */
export function linkButton(path, text, { primary = false } = {}) {
  return el(primary ? 'a.go.primary' : 'a.go', { href: `#/${path}` }, text);
}

/**
 * Items side by side.
 * @param {...Child} items
 * @returns {HTMLElement}
 */
export function row(...items) {
  return el('div.row', items);
}

/**
 * Two items at the opposite ends of a line.
 * @param {Child} left
 * @param {Child} right
 * @returns {HTMLElement}
 */
export function spread(left, right) {
  return el('div.between', el('div', left), right);
}

/**
 * A row of highlighted key figures.
 * @param {...Child[]} pairs each `[name, value]`
 * @returns {HTMLElement}
 */
export function keyFigures(...pairs) {
  const figures = pairs.map(([name, value]) => el('div', el('dt', name), el('dd.figure', value)));
  return el('dl.figures', figures);
}

/**
 * A progress bar, hidden until `show` is first called.
 * @param {number} max
 * @returns {{element: HTMLElement, show: (value: number) => void}}
 */
export function progressBar(max) {
  const element = el('progress', { max, value: 0, hidden: true, 'aria-label': t('common.progress') });
  return {
    element,
    show(value) {
      element.hidden = false;
      element.value = value;
    },
  };
}

/**
 * A code in groups of four characters.
 * @param {string} code
 * @returns {HTMLElement}
 */
export function codeBlock(code) {
  return el('p.code', { translate: 'no' }, code.match(/.{1,4}/g)?.join(' '));
}

/**
 * A warning for a screen that ties something to this browser's key.
 * @returns {Promise<Child>} nothing if the browser has promised to keep its storage
 */
export async function storageWarning() {
  return !(await keepsStorage()) && note('warn', t('browser.mayForget'));
}
