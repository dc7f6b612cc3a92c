// Dates and names for people. Dates are those of the town's time zone, wherever the browser is.
/** @import { Scheme } from '../types.js' */
import { t } from '../texts/texts.js';

const LOCALE = t('locale.tag');

/** Sweden writes dates as ISO 8601 does. */
const ISO_LOCALE = 'sv-SE';

/**
 * @param {string} locale
 * @param {Intl.DateTimeFormatOptions} [options]
 * @returns {(time: string | number | Date) => string}
 */
function dateFormatter(locale, options) {
  const format = new Intl.DateTimeFormat(locale, { timeZone: 'Europe/Amsterdam', ...options });
  return (time) => format.format(new Date(time));
}

/** Such as "5 March 2027". */
export const formatDay = dateFormatter(LOCALE, { dateStyle: 'long' });

/** Such as "5 Mar 2027, 14:30". */
export const formatMoment = dateFormatter(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });

/** Such as "March 2027". */
export const formatMonth = dateFormatter(LOCALE, { month: 'long', year: 'numeric' });

/** Such as "2027-03-05", which a date field needs. */
export const formatIsoDay = dateFormatter(ISO_LOCALE);

/**
 * The last day on which a scheme runs.
 * @param {Scheme} scheme
 * @returns {string}
 */
export function formatLastDay({ terms }) {
  const lastMillisecond = Date.parse(terms.until) - 1;
  return formatDay(lastMillisecond);
}

/**
 * @param {string[]} items
 * @returns {string} such as "clothes, toys and sport"; empty without items
 */
export function formatList(items) {
  return new Intl.ListFormat(LOCALE).format(items);
}

/**
 * The part of a child's name that a cashier may see.
 * @param {{name: string}} child
 * @returns {string}
 */
export function firstNameOf(child) {
  return child.name.split(' ')[0];
}
