// Looks up messages from en.js and nl.js in the user's language.
import { language } from '../../words.js';
import { EN } from './en.js';
import { NL } from './nl.js';

/** @import { Child } from './elements.js' */

/** @typedef {keyof typeof EN} TextKey */

const TEXTS = language === 'nl' ? NL : EN;

/**
 * Returns a message without placeholders.
 * @param {TextKey} key
 * @returns {string}
 */
export function t(key) {
  return TEXTS[key];
}

/**
 * Looks up the message for a key built from a gateway value.
 * @param {string} key
 * @returns {string | undefined}
 */
export function findText(key) {
  return Object.hasOwn(TEXTS, key) ? t(/** @type {TextKey} */ (key)) : undefined;
}

/**
 * Substitutes each `{name}` in a message. The values remain separate parts, so they can be elements.
 * @param {string} template
 * @param {(name: string) => Child} valueOf
 * @returns {Child[]}
 */
export function fillIn(template, valueOf) {
  const textsAndNames = template.split(/\{([\w.]+)}/);
  return textsAndNames.map((piece, index) => (index % 2 === 0 ? piece : valueOf(piece)));
}

/**
 * Returns a message with its placeholders filled in.
 * @param {TextKey} key
 * @param {Record<string, Child>} values
 * @returns {Child[]}
 */
export function phrase(key, values) {
  return fillIn(t(key), (name) => values[name]);
}
