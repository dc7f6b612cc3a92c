// Renders a ballot's questions as a form, for the voter and for the officer's preview.
import { el, fill } from '../../js/page/elements.js';
import { isAllowedVote } from '../ballot/maker.js';
import { clearErrors, showErrors } from '../kit/error-summary.js';
import { t } from './texts.js';

/** @import { Question } from '../ballot/election.js' */
/** @import { Vote } from '../ballot/maker.js' */

/** @typedef {Question & {budget?: number, costs?: number[]}} ShownQuestion amounts are cents */

/**
 * Extracts the questions from the terms of a poll or draft.
 * @param {object} terms as `PollRecords.Terms`
 * @param {{text: string, min: number, max: number, blank: boolean, budget?: number | string | null}[]} terms.questions
 * @param {{question: number, text: string, cost: number | string}[]} terms.options
 * @returns {ShownQuestion[]}
 */
export function questionsOf({ questions, options }) {
  return questions.map(({ text, min, max, blank, budget }, place) => {
    const own = options.filter(({ question }) => question === place);
    const amounts = budget ? { budget: Number(budget), costs: own.map(({ cost }) => Number(cost)) } : {};
    return { question: text, answers: own.map((option) => option.text), min, max, blank, ...amounts };
  });
}

/**
 * How many answers a voter may choose.
 * @param {Question} question
 */
export function ruleOf({ min, max }) {
  if (min === max) {
    return t('rule.exactly', { count: max });
  }
  return min === 0 ? t('rule.atMost', { count: max }) : t('rule.between', { min, max });
}

/**
 * @param {ShownQuestion} question
 * @param {string} id which is unique on the page
 * @param {Vote} ticked
 */
function answerFields({ answers, min, max, blank, costs }, id, ticked) {
  const type = min === 1 && max === 1 ? 'radio' : 'checkbox';
  const firstAnswer = blank ? 1 : 0;
  const inputs = Array.from({ length: firstAnswer + answers.length }, (_, place) =>
    el('input', { type, name: id, autocomplete: 'off', checked: ticked[place] === 1 }),
  );
  const labels = answers.map((answer, place) => {
    const cost = costs && el('small', t('ballot.cost', { cost: costs[place] }));
    return el('label', inputs[firstAnswer + place], el('span', answer, cost));
  });
  const blankLabel =
    blank && el('label', inputs[0], el('span', t('ballot.blank'), el('small', t('ballot.blankMeans'))));
  return { inputs, labels: [...labels, blankLabel], isMultiple: type === 'checkbox' };
}

/**
 * @param {ShownQuestion} question
 * @param {string} id
 * @param {Vote} [ticked]
 */
function questionField(question, id, ticked = []) {
  const { blank, budget, max } = question;
  const { inputs, labels, isMultiple } = answerFields(question, id, ticked);
  const vote = () => inputs.map(({ checked }) => Number(checked));
  const counter = el('p.counter', { role: 'status' });
  const count = () => {
    const chosen = inputs.slice(blank ? 1 : 0).filter(({ checked }) => checked).length;
    counter.classList.toggle('bad', chosen > max);
    fill(counter, chosen > max ? t('ballot.tooMany', { count: chosen - max }) : t('ballot.chosen', { chosen, max }));
  };

  /** @param {Event} event a blank vote and an answer are mutually exclusive */
  const onchange = ({ target }) => {
    const excluded = target === inputs[0] ? inputs.slice(1) : inputs.slice(0, 1);
    for (const input of blank ? excluded : []) {
      input.checked = false;
    }
    count();
  };
  const element = el(
    'fieldset.question',
    { tabindex: -1, 'aria-describedby': `${id}-rule`, onchange },
    el('legend', el('h2', question.question)),
    el('p.soft', { id: `${id}-rule` }, ruleOf(question), budget ? [' ', t('ballot.budget', { budget })] : null),
    labels,
    isMultiple && counter,
  );
  count();

  const errors = () =>
    isAllowedVote(question, vote()) ? [] : [{ field: element, message: `${t('ballot.mistake')} ${ruleOf(question)}` }];
  return { element, vote, errors };
}

/**
 * @typedef {object} BallotForm
 * @property {HTMLElement} element a group of fields for each question; it has no button
 * @property {() => Vote[]} votes what is ticked now
 * @property {() => boolean} check whether the questions allow that; if not, it shows the errors
 */

/**
 * @param {ShownQuestion[]} questions
 * @param {Vote[]} [ticked] nothing by default
 * @returns {BallotForm}
 */
export function ballotForm(questions, ticked = []) {
  const fields = questions.map((question, place) => questionField(question, `question-${place}`, ticked[place]));
  const ballot = el(
    'div.ballot',
    fields.map(({ element }) => element),
  );
  return {
    element: ballot,
    votes: () => fields.map(({ vote }) => vote()),
    check() {
      const found = fields.flatMap(({ errors }) => errors());
      clearErrors(ballot);
      if (found.length > 0) {
        showErrors(ballot, t('page.problem'), found);
      }
      return found.length === 0;
    },
  };
}
