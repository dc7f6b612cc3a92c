// Components shared by the invoice screens and the overview.
/** @import { Child } from '../../parts.js' */
import { badge, el, formatShortMonth, pathInRole } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {'ISSUED' | 'BOOKED' | 'UNDERWAY' | 'OVERDUE' | 'PAID'} Progress */

const TONES = { ISSUED: 'warn', BOOKED: 'warn', UNDERWAY: 'good', OVERDUE: 'bad', PAID: 'good' };

/**
 * @param {Progress} progress
 * @param {boolean} isCreditNote
 * @returns {string}
 */
export function progressText(progress, isCreditNote) {
  return t(isCreditNote && progress === 'PAID' ? 'progress.settled' : `progress.${progress}`);
}

/**
 * @param {Progress} progress
 * @param {boolean} isCreditNote
 * @returns {HTMLElement}
 */
export function progressBadge(progress, isCreditNote) {
  return badge(TONES[progress], progressText(progress, isCreditNote));
}

/**
 * Formats a month range, for example "Mar 2027" or "Jan 2027 – Mar 2027".
 * @param {string} firstDay
 * @param {string} lastDay
 * @returns {string}
 */
export function monthsOf(firstDay, lastDay) {
  return [...new Set([firstDay, lastDay].map((day) => formatShortMonth(day)))].join(' – ');
}

/**
 * Links to the same screen for other years; nothing if there is only one.
 * @param {string} screen
 * @param {{year: number, years: number[]}} choice
 * @param {Record<string, string | undefined>} [parameters] that stay
 * @returns {Child}
 */
export function yearLinks(screen, { year, years }, parameters = {}) {
  const links = years.map((each) => {
    const href = `#/${pathInRole(screen, { ...parameters, year: each })}`;
    return el(each === year ? 'a.go.primary' : 'a.go', { href, 'aria-current': each === year && 'true' }, String(each));
  });
  return years.length > 1 && el('div.row', { role: 'group', 'aria-label': t('list.year') }, links);
}

/**
 * Converts the `year` URL parameter to an operation argument.
 * @param {string | undefined} parameter
 * @returns {number | undefined}
 */
export function yearOf(parameter) {
  return /^\d{4}$/.test(parameter ?? '') ? Number(parameter) : undefined;
}
