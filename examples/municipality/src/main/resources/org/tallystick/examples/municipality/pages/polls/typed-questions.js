// Questions as an officer types them: one answer on each line, with its cost after a semicolon if there is a budget.
/** @import { Option, Outline, Question } from './types.js' */

/**
 * @typedef {object} TypedQuestion
 * @property {string} text
 * @property {string} answers
 * @property {string} min
 * @property {string} max
 * @property {boolean} blank
 * @property {string} budget euros; empty for none
 */

/** @param {number} cents */
function typedEuros(cents) {
  return (cents / 100).toFixed(2).replace(/\.00$/, '');
}

/**
 * @param {Pick<Outline, 'questions' | 'options'>} outline
 * @returns {TypedQuestion[]}
 */
export function typedQuestions({ questions, options }) {
  return questions.map(({ text, min, max, blank, budget }, place) => {
    const own = options.filter(({ question }) => question === place);
    const answers = own.map((option) => (budget ? `${option.text}; ${typedEuros(option.cost)}` : option.text));
    return {
      text,
      answers: answers.join('\n'),
      min: String(min),
      max: String(max),
      blank,
      budget: budget ? typedEuros(budget) : '',
    };
  });
}

/**
 * @param {TypedQuestion[]} typed
 * @param {(euros: string, line: string) => number} centsOf throws for what is no amount
 * @returns {Pick<Outline, 'questions' | 'options'>}
 */
export function readQuestions(typed, centsOf) {
  /** @type {Question[]} */
  const questions = [];
  /** @type {Option[]} */
  const options = [];
  for (const [question, { text, answers, min, max, blank, budget }] of typed.entries()) {
    questions.push({
      text,
      min: Number(min),
      max: Number(max),
      blank,
      budget: budget ? centsOf(budget, budget) : undefined,
    });
    for (const line of answers
      .split('\n')
      .map((answer) => answer.trim())
      .filter(Boolean)) {
      const [, answer = line, euros = ''] = (budget && /^(.*?)\s*[;\t]\s*€?\s*([^;\t]*)$/.exec(line)) || [];
      options.push({ question, text: answer, cost: budget ? centsOf(euros, line) : 0 });
    }
  }
  return { questions, options };
}
