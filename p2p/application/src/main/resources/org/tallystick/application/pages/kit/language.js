// Texts by key. Each folder of screens has its own en.js and nl.js, and a texts.js that calls `defineTexts`.
import { language } from '../../words.js';

/** @typedef {'en' | 'nl'} Language */
/** @typedef {Record<string, string | number>} TextValues one for each `{placeholder}` of a text */

/**
 * @template {string} TextKey
 * @typedef {(key: TextKey, values?: TextValues) => string} Translator
 */

const REASON_PREFIX = 'reason.';

/** @type {Map<string, string>} the words for refusals, from all folders that have been loaded */
const reasons = new Map();

/**
 * Makes the function `t` of a folder. `t.in('nl')` gives that of one language, for a letter.
 * A key `reason.X` explains the refusal X on every screen. A key `K.one` replaces K where `{count}` is 1.
 * @template {string} TextKey
 * @param {{en: Record<TextKey, string>, nl: Record<NoInfer<TextKey>, string>}} texts
 * @returns {Translator<TextKey> & {in: (chosen: Language) => Translator<TextKey>}}
 */
export function defineTexts(texts) {
  for (const [key, text] of Object.entries(texts[language])) {
    if (key.startsWith(REASON_PREFIX)) {
      reasons.set(key.slice(REASON_PREFIX.length), String(text));
    }
  }
  return Object.assign(translator(texts[language]), {
    in: (/** @type {Language} */ chosen) => translator(texts[chosen]),
  });
}

/**
 * @param {Record<string, string>} texts
 * @returns {Translator<string>}
 */
function translator(texts) {
  return (key, values = {}) => {
    if (!Object.hasOwn(texts, key)) {
      throw new Error(`there is no text ${key}`);
    }
    const text = (values.count === 1 && texts[`${key}.one`]) || texts[key];
    return fillIn(text, values);
  };
}

/**
 * @param {string} text
 * @param {TextValues} values
 */
function fillIn(text, values) {
  return text.replace(/\{(\w+)}/g, (_, name) => String(values[name] ?? '…'));
}

/**
 * What a refusal means, and what the reader can do about it.
 * @param {string | undefined} reason a constant of the gateway, the application or a contract
 * @param {TextValues} [values] those of the refusal
 * @returns {string | undefined} undefined if no folder has words for it
 */
export function reasonText(reason, values = {}) {
  const text = reasons.get(reason ?? '');
  return text && fillIn(text, values);
}
