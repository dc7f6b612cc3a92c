// Texts by key. Each folder of screens has its own en.js and nl.js, and a texts.js that calls `defineTexts`.
import { language } from '../../words.js';
import { formatsIn } from './formats.js';

/** @typedef {'en' | 'nl'} Language */
/** @typedef {Record<string, string | number>} TextValues one for each `{placeholder}` of a text */

/**
 * @template {string} TextKey
 * @typedef {(key: TextKey, values?: TextValues) => string} Translator
 */

/** Text keys for names sent by the server. They apply to every screen, whichever folder defines them. */
const SHARED_KEY = /^(reason|note|orderKind|operation|dossier|field|task)\./;

/** Also captures a trailing full stop, if any. */
const PLACEHOLDER = /\{(\w+)(?::(money|number|day|moment))?}(\.?)/g;

/** @type {Record<string, string>} from all folders that have been loaded */
const sharedTexts = {};

/**
 * Creates a folder's translation function `t`. `t.in('nl')` returns the function for a specific language, for letters.
 * The key `K.one` replaces K when `{count}` is 1. A placeholder can specify a format, as in `{total:money}`.
 * @template {string} TextKey
 * @param {{en: Record<TextKey, string>, nl: Record<NoInfer<TextKey>, string>}} texts
 * @returns {Translator<TextKey> & {in: (chosen: Language) => Translator<TextKey>}}
 */
export function defineTexts(texts) {
  const shared = Object.entries(texts[language]).filter(([key]) => SHARED_KEY.test(key));
  Object.assign(sharedTexts, Object.fromEntries(shared));
  /** @type {(chosen: Language) => Translator<string>} */
  const translator = (chosen) => (key, values) => {
    const text = lookUp(texts[chosen], key, values, chosen);
    if (text === undefined) {
      throw new Error(`there is no text ${key}`);
    }
    return text;
  };
  return Object.assign(translator(language), { in: translator });
}

/**
 * Returns the label for a name sent by the server.
 * @param {'reason' | 'note' | 'orderKind' | 'operation' | 'dossier' | 'field' | 'task'} group
 * @param {string | undefined} name
 * @param {TextValues} [values]
 * @returns {string | undefined} undefined unless a folder that has been loaded has the key `group.name`
 */
export function wordsFor(group, name, values) {
  return lookUp(sharedTexts, `${group}.${name}`, values, language);
}

/**
 * @param {Record<string, string>} texts
 * @param {string} key
 * @param {TextValues | undefined} values
 * @param {Language} chosen
 */
function lookUp(texts, key, values = {}, chosen) {
  if (!Object.hasOwn(texts, key)) {
    return undefined;
  }
  const text = (values.count === 1 && texts[`${key}.one`]) || texts[key];
  return text.replace(PLACEHOLDER, (_, name, format, fullStop) => {
    const value = formatValue(values[name], format, chosen);
    return value.endsWith('.') ? value : value + fullStop; // a name such as "De Tol B.V." ends its sentence
  });
}

/**
 * @param {string | number | undefined} value
 * @param {string | undefined} format
 * @param {Language} chosen
 */
function formatValue(value, format, chosen) {
  if (value == null || !format) {
    return String(value ?? '…');
  }
  const { formatMoney, formatNumber, formatDay, formatMoment } = formatsIn(chosen);
  /** @type {Record<string, (value: any) => string>} */
  const formats = { money: formatMoney, number: formatNumber, day: formatDay, moment: formatMoment };
  return formats[format](value);
}
