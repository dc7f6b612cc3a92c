// A question's result. The chart is a table with a bar in each row, so screen readers get the same numbers.
/** @import { Question } from '../ballot/election.js' */
/** @import { Budget, ChartRow } from './chart-rows.js' */
import { badge, card, el, formatMoney, formatNumber, language, sum, svg } from '../kit/kit.js';
import { chartRows } from './chart-rows.js';
import { t } from './texts.js';

/** @param {number} share from 0 to 1 */
export function formatShare(share) {
  return share.toLocaleString(language, { style: 'percent', minimumFractionDigits: 1, maximumFractionDigits: 1 });
}

/** @param {number} cents */
function money(cents) {
  return formatMoney(cents).replace(/[.,]00$/, '');
}

/** @param {ChartRow} row */
function costLine({ cost, left }) {
  if (cost === undefined) {
    return null;
  }
  if (left === undefined) {
    return el('small', t('chart.cost', { cost: money(cost) }));
  }
  return el('small', badge('good', t('chart.wins')), ' ', t('chart.left', { cost: money(cost), left: money(left) }));
}

/**
 * @param {ChartRow} row
 * @param {number} ballots
 */
function tableRow(row, ballots) {
  const { option, votes, cost, left } = row;
  const share = ballots > 0 ? votes / ballots : 0;
  const isMuted = option === undefined || (cost !== undefined && left === undefined);
  const filled = svg('rect', { width: `${100 * share}%`, height: '100%' });
  const bar = svg('svg', { class: isMuted ? 'bar muted' : 'bar', 'aria-hidden': 'true' }, filled);
  return el(
    'tr',
    el('th', { scope: 'row' }, option ?? el('i', t('chart.blank')), bar, costLine(row)),
    el('td', el('b', formatNumber(votes)), el('small', formatShare(share))),
  );
}

/** @param {Budget} budget */
function budgetWords({ amount, costs, winners }) {
  const spent = sum(winners.map((place) => costs[place]));
  return [
    el('p', t('chart.winners', { count: winners.length, spent: money(spent), amount: money(amount) })),
    el('p.soft', t('chart.rule')),
  ];
}

/**
 * @param {Question} question
 * @param {number[]} counts as in a record
 * @param {number} ballots of which the shares are taken
 * @param {Budget} [budget]
 * @returns {HTMLElement}
 */
export function questionChart(question, counts, ballots, budget) {
  const headings = [t('chart.option'), t('chart.votes')].map((text) => el('th', { scope: 'col' }, text));
  const rows = chartRows(question, counts, budget).map((row) => tableRow(row, ballots));
  return card(
    question.question,
    budget && budgetWords(budget),
    el('table.votes', { 'aria-label': question.question }, el('thead', el('tr', headings)), el('tbody', rows)),
    question.max > 1 && el('p.soft', t('chart.several', { max: question.max })),
  );
}
