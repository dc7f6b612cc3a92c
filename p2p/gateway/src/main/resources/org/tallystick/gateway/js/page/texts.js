// Looks up the texts of en.js and nl.js in the reader's language.
import { language } from '../../words.js';
import { EN } from './en.js';
import { NL } from './nl.js';

/** @import { Child } from './elements.js' */

/** @typedef {keyof typeof EN} TextKey */

const TEXTS = language === 'nl' ? NL : EN;

/**
 * A text without placeholders.
 * @param {TextKey} key
 * @returns {string}
 */
export function t(key) {
  return TEXTS[key];
}

/**
 * The text for a key that is made of a value from the gateway.
 * @param {string} key
 * @returns {string | undefined}
 */
export function findText(key) {
  return Object.hasOwn(TEXTS, key) ? t(/** @type {TextKey} */ (key)) : undefined;
}

/**
 * Replaces each `{name}` in a text. The values stay separate pieces, so they can be elements.
 * @param {string} template
 * @param {(name: string) => Child} valueOf
 * @returns {Child[]}
 */
export function fillIn(template, valueOf) {
  const textsAndNames = template.split(/\{([\w.]+)}/);
  return textsAndNames.map((piece, index) => (index % 2 === 0 ? piece : valueOf(piece)));
}

/**
 * A text with its placeholders filled in.
 * @param {TextKey} key
 * @param {Record<string, Child>} values
 * @returns {Child[]}
 */
export function phrase(key, values) {
  return fillIn(t(key), (name) => values[name]);
}
