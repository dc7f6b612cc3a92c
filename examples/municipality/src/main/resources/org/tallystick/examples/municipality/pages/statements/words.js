// Formats periods, quantities and work statements.
/** @import { Child } from '../../parts.js' */
/** @import { Heading, Item, Remark, Sheet, State, Unit, Work } from './types.js' */
import { badge, el, formatDay, formatDecimal, formatMoney, formatMonth, pathInRole, spread } from '../kit/kit.js';
import { t } from './texts.js';

/** As `Timesheet.PARTS`. */
const PARTS = 3_600;
const PARTS_A_MINUTE = 60;
const MONTHS_A_QUARTER = 3;

/** @type {Partial<Record<State, string>>} the others are open */
const TONES = {
  ACCEPTED: 'good',
  BILLED: 'good',
  DISPUTED: 'bad',
  OUTDATED: 'bad',
  CORRECTED: 'past',
  WITHDRAWN: 'past',
};

/**
 * @param {string} period its first month, such as "2027-04"
 * @param {Heading['cycle']} cycle
 * @returns {string}
 */
export function periodName(period, cycle) {
  const [year, month] = period.split('-').map(Number);
  const quarter = Math.ceil(month / MONTHS_A_QUARTER);
  return cycle === 'MONTH' ? formatMonth(period) : t('period.quarter', { quarter, year });
}

/**
 * @param {{agreement: string, period: string}} place
 * @returns {string} the path of the screen of one period
 */
export function periodPath({ agreement, period }) {
  return pathInRole('period', { agreement, period });
}

/**
 * @param {Heading} heading
 * @returns {string} for or from whom the work is
 */
export function otherParty({ isSupplier, other }) {
  return isSupplier ? t('heading.for', { other }) : t('heading.from', { other });
}

/**
 * @param {State} state
 * @param {number} [count] shown before it
 * @returns {HTMLElement}
 */
export function stateBadge(state, count) {
  return badge(TONES[state] ?? 'warn', `${count ? `${count} × ` : ''}${t(`state.${state}`)}`);
}

/**
 * @param {State} state
 * @returns {boolean} whether a statement adds to its period
 */
export function counts(state) {
  return !['bad', 'past'].includes(TONES[state] ?? '');
}

/**
 * @param {Work} work
 * @returns {number} negative for a credit
 */
export function signedCents({ row }) {
  return row.entry.credits ? -row.amount : row.amount;
}

/**
 * Formats a quantity losslessly as a user would type it: hours as 7:30, other units as decimals.
 * @param {number} parts
 * @param {Unit} [unit]
 * @returns {string}
 */
export function typedQuantity(parts, unit) {
  if (unit !== 'HOUR') {
    return formatDecimal(Math.round((parts * 100) / PARTS));
  }
  const [minutes, seconds] = [Math.floor((parts % PARTS) / PARTS_A_MINUTE), parts % PARTS_A_MINUTE];
  const rest = (seconds ? [minutes, seconds] : [minutes]).map((part) => String(part).padStart(2, '0'));
  return [Math.floor(parts / PARTS), ...rest].join(':');
}

/**
 * @param {number} hundredths
 * @param {Unit} [unit] none for a milestone
 * @returns {string}
 */
export function quantityOf(hundredths, unit) {
  return unit ? t(`quantity.${unit}`, { quantity: formatDecimal(hundredths) }) : `${hundredths}%`;
}

/**
 * The breakdown of a work statement's amount.
 * @param {Item[]} items
 * @returns {Child}
 */
export function itemLines(items) {
  return items.map(({ name, unit, priced: { item, price, amount } }) =>
    el('p.soft', `${name}: ${quantityOf(item.hundredths, unit)} × ${formatMoney(price)} = ${formatMoney(amount)}`),
  );
}

/**
 * @param {Sheet} sheet
 * @param {Item[]} items
 * @returns {Child} nothing unless a line names a day
 */
export function daysList({ lines }, items) {
  const inOrder = [...lines].sort((first, second) => (first.day ?? '').localeCompare(second.day ?? ''));
  const days = inOrder.map(({ rate, day, parts }) => {
    const item = items.find(({ priced }) => priced.item.index === rate);
    const when = day ? formatDay(day) : t('lines.total');
    return el('li', spread([when, items.length > 1 && `, ${item?.name ?? ''}`], typedQuantity(parts, item?.unit)));
  });
  return lines.some(({ day }) => day) && el('ul.days', days);
}

/**
 * @param {Remark} remark
 * @returns {string} what was noticed, and what to do
 */
export function remarkText({ finding, detail }) {
  return t(`finding.${finding}`, { detail });
}

/**
 * @param {Work} work
 * @param {Work[]} all of its period
 * @returns {string} the worker, the milestone, or what it credits
 */
export function workName({ row, sheet, items }, all) {
  if (row.entry.credits) {
    const billed = all.find(({ id }) => id === row.entry.credits);
    return t('work.creditOn', { name: billed ? workName(billed, all) : items[0].name });
  }
  if (row.entry.cases.length > 0) {
    return t('work.cases', { count: row.entry.cases.length });
  }
  return items[0].unit ? sheet?.worker || t('work.nameless') : items[0].name;
}
