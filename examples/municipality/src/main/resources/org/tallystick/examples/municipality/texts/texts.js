// The texts of the pages, in the reader's language. To add one, give it the same key in en.js and nl.js.
import { language } from '../../words.js';
import english from './en.js';
import dutch from './nl.js';
import englishReasons from './reasons-en.js';
import dutchReasons from './reasons-nl.js';

const TEXTS = language === 'nl' ? dutch : english;

/** @type {Record<string, string>} */
const REASONS = language === 'nl' ? dutchReasons : englishReasons;

/**
 * The text with a key.
 * @param {keyof typeof english} key
 * @param {Record<string, string | number>} [values] one for each `{placeholder}` of the text
 * @returns {string}
 */
export function t(key, values = {}) {
  return TEXTS[key].replace(/\{(\w+)}/g, (_, name) => String(values[name]));
}

/**
 * What a refusal means, and what the reader can do about it.
 * @param {string | undefined} reason a constant of the gateway, the application or a contract
 * @returns {string | undefined} undefined if the pages have no words of their own for it
 */
export function reasonText(reason) {
  return reason && REASONS[reason];
}
