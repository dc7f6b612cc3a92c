// Parses and formats quarter-hour durations and visit times.
import { DAY, MINUTE, ensure, formatIsoDay, formatIsoMoment, language, session, settings } from '../kit/kit.js';
import { t } from './texts.js';

/** @import { Language } from '../kit/language.js' */

const QUARTER = 15 * MINUTE;
const QUARTERS_AN_HOUR = 4;

/**
 * Formats a duration, for example "5 hours 30 minutes".
 * @param {number} quarters
 * @param {Language} [chosen]
 * @returns {string}
 */
export function formatHours(quarters, chosen = language) {
  const say = t.in(chosen);
  const count = Math.floor(quarters / QUARTERS_AN_HOUR);
  const minutes = ((quarters % QUARTERS_AN_HOUR) * QUARTER) / MINUTE;
  const parts = [
    (count > 0 || !minutes) && say('hours.whole', { count }),
    minutes && say('hours.minutes', { minutes }),
  ];
  return parts.filter(Boolean).join(' ');
}

/**
 * @param {number} quarters
 * @returns {string} for a field
 */
export function typedHours(quarters) {
  return (quarters / QUARTERS_AN_HOUR).toLocaleString(language);
}

/**
 * @param {string} typed hours, with a point or a comma
 * @returns {number} quarters
 * @throws NotQuarterHours
 */
export function parseQuarters(typed) {
  const quarters = Number(typed.trim().replace(',', '.')) * QUARTERS_AN_HOUR;
  ensure(/^\d{1,3}([.,]\d{1,2})?$/.test(typed.trim()) && Number.isInteger(quarters), 'NotQuarterHours');
  return quarters;
}

/** @returns {string} the organisation's day, by the server's clock */
export function today() {
  return formatIsoDay(session.client?.now() ?? Date.now()); // the print station has no client
}

/**
 * @param {number} wallClock the organisation's time, read as if it were UTC
 * @returns {number} that moment
 */
function momentOf(wallClock) {
  /** @param {number} time */
  const offsetAt = (time) => Date.parse(`${formatIsoMoment(time).replace(' ', 'T')}Z`) - time;
  return wallClock - offsetAt(wallClock - offsetAt(wallClock));
}

/**
 * A visit's start and duration. An end before the start means the next day; DST changes are taken into account.
 * @param {Record<string, string>} typed `day`, `from` and `until`
 * @returns {{start: string, quarters: number}}
 * @throws NotQuarterHours, BadVisitLength
 */
export function visitTimes({ day, from, until }) {
  const start = momentOf(Date.parse(`${day}T${from}Z`));
  const end = momentOf(Date.parse(`${day}T${until}Z`) + (until < from ? DAY : 0));
  ensure(start % QUARTER === 0 && end % QUARTER === 0, 'NotQuarterHours');
  ensure(end > start, 'BadVisitLength');
  return { start: new Date(start).toISOString(), quarters: (end - start) / QUARTER };
}

/**
 * The inverse of `visitTimes`.
 * @param {{start: string, quarters: number}} visit
 * @returns {{day: string, from: string, until: string}}
 */
export function typedTimes({ start, quarters }) {
  /** @param {number} time */
  const clock = (time) => formatIsoMoment(time).slice('YYYY-MM-DD '.length, -':SS'.length);
  const begin = Date.parse(start);
  return { day: formatIsoDay(begin), from: clock(begin), until: clock(begin + quarters * QUARTER) };
}

/**
 * Formats a visit, for example "Monday 1 March" and "08:00 to 12:00". A struck-out visit has no times.
 * @param {{start: string, quarters: number}} visit
 * @param {Language} [chosen]
 * @returns {{day: string, times?: string}}
 */
export function visitWords(visit, chosen = language) {
  const { from, until } = typedTimes(visit);
  const day = new Date(visit.start).toLocaleDateString(chosen === 'nl' ? 'nl-NL' : 'en-GB', {
    weekday: 'long',
    day: 'numeric',
    month: 'long',
    timeZone: settings.timeZone,
  });
  const times = visit.quarters > 0 ? t.in(chosen)('visit.times', { from, until }) : undefined;
  return { day: day.charAt(0).toUpperCase() + day.slice(1), times };
}

/**
 * Formats the date and times on one line.
 * @param {{start: string, quarters: number}} visit
 * @param {Language} [chosen]
 * @returns {string}
 */
export function formatVisit(visit, chosen = language) {
  const { day, times } = visitWords(visit, chosen);
  return times ? `${day}, ${times}` : day;
}
