// Small parts of screens, in addition to those of the gateway's parts.js. Their classes are styled in town.css.
/** @import { Content, Problem } from '../types.js' */
import { el, fill, note, sentence } from '../../parts.js';
import { reasonText, t } from '../texts/texts.js';
import { ask } from './server.js';

const SVG = 'http://www.w3.org/2000/svg';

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
 * Replaces the content of a region, and moves the keyboard's focus there.
 * @param {HTMLElement} region
 * @param {...Content} content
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
 * @returns {HTMLElement}
 */
export function linkButton(path, text) {
  return el('a.go', { href: `#/${path}` }, text);
}

/**
 * A `linkButton` for the step that most users take.
 * @param {string} path
 * @param {string} text
 * @returns {HTMLElement}
 */
export function primaryLinkButton(path, text) {
  return el('a.go.primary', { href: `#/${path}` }, text);
}

/**
 * A word or two that give a status.
 * @param {'good' | 'warn' | 'bad'} tone
 * @param {string} text
 * @returns {HTMLElement}
 */
export function badge(tone, text) {
  return el(`span.badge.${tone}`, text);
}

/**
 * Items side by side.
 * @param {...Content} items
 * @returns {HTMLElement}
 */
export function row(...items) {
  return el('div.row', items);
}

/**
 * Two items at the opposite ends of a line.
 * @param {Content} left
 * @param {Content} right
 * @returns {HTMLElement}
 */
export function spread(left, right) {
  return el('div.between', el('div', left), right);
}

/**
 * Content that stays hidden until the user opens its title.
 * @param {Content} title
 * @param {...Content} body
 * @returns {HTMLElement}
 */
export function disclosure(title, ...body) {
  return el('details', el('summary', title), body);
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
      element.setAttribute('value', String(value));
    },
  };
}

/**
 * A code in groups of four characters.
 * @param {string} code
 * @returns {HTMLElement}
 */
export function codeBlock(code) {
  return el('p.code', code.match(/.{1,4}/g)?.join(' '));
}

/**
 * The QR code of a text. The server computes its pattern.
 * @param {string} text
 * @returns {Promise<SVGElement>}
 */
export async function qrCode(text) {
  const { size, path } = await ask('drawQr', { text });
  const pattern = document.createElementNS(SVG, 'path');
  pattern.setAttribute('d', path);
  const picture = document.createElementNS(SVG, 'svg');
  picture.setAttribute('class', 'qr');
  picture.setAttribute('viewBox', `0 0 ${size} ${size}`);
  picture.setAttribute('role', 'img');
  picture.setAttribute('aria-label', t('common.qrCode'));
  picture.setAttribute('shape-rendering', 'crispEdges');
  picture.append(pattern);
  return picture;
}

/**
 * A problem in words: those of the pages if they know its reason, else those of the contract, else a general apology.
 * @param {unknown} error
 * @returns {HTMLElement}
 */
export function explain(error) {
  const { reason, revert, message } = /** @type {Problem} */ (error);
  if (!reason) {
    console.error(error); // no refusal, but a bug
  }
  const words = reasonText(reason) ?? (revert && sentence(revert));
  return note('bad', words || [t('common.failed'), el('small', { lang: 'en' }, message)]);
}
