// The chart rows for one question.
/** @import { Question } from '../ballot/election.js' */
import { optionsOf } from '../ballot/verifier/ledger.js';

/**
 * @typedef {object} Budget
 * @property {number} amount cents
 * @property {number[]} costs of each option
 * @property {number[]} winners the indexes of the options that win, best first
 */

/**
 * @typedef {object} ChartRow
 * @property {string | undefined} option undefined for the blank votes
 * @property {number} votes
 * @property {number} [cost]
 * @property {number} [left] of the budget after this option, if it wins
 */

/**
 * @param {Question} question
 * @param {number[]} counts as in a record: the blank votes first, if the question allows them
 * @param {Budget} [budget]
 * @returns {ChartRow[]} the most votes first, and the blank votes last
 */
export function chartRows({ answers, blank }, counts, budget) {
  const votes = counts.slice(blank ? 1 : 0);
  /** @type {ChartRow[]} */
  const rows = answers.map((option, place) => ({ option, votes: votes[place], cost: budget?.costs[place] }));
  let left = budget?.amount ?? 0;
  for (const place of budget?.winners ?? []) {
    left -= rows[place].cost ?? 0;
    rows[place].left = left;
  }
  rows.sort((first, second) => second.votes - first.votes || (second.left ?? -1) - (first.left ?? -1));
  return blank ? [...rows, { option: undefined, votes: counts[0] }] : rows;
}

/**
 * A question's budget in a tallied poll.
 * @param {{terms: any, head: any}} poll its proved rows
 * @param {number} place of the question
 * @returns {Budget | undefined}
 */
export function budgetOf({ terms, head }, place) {
  const { budget } = terms.questions[place];
  const costs = optionsOf(terms, place).map(({ cost }) => Number(cost));
  return budget && { amount: Number(budget), costs, winners: head.result.questions[place].winners };
}
