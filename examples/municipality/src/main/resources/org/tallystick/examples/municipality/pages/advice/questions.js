// The questionnaire. Answers are stored in the URL, so that the advice can be shared as a link.
/** @import { Answers, NetworkQuestion, Question } from './rules.js' */
import { card, checkbox, el, fill, pathTo, readForm } from '../kit/kit.js';
import { ledgerPlan, reasonsCard, verdictNote } from './outcome.js';
import { CONCERNS, NETWORK_QUESTIONS, QUESTIONS, formatAnswers, parseAnswers, verdictOf } from './rules.js';
import { t } from './texts.js';

/**
 * @param {Question | NetworkQuestion} id
 * @param {Answers} answers
 * @param {string} [number] a prefix for the question
 */
function question(id, answers, number = '') {
  const choice = (/** @type {boolean} */ isYes) => {
    const value = isYes ? 'yes' : 'no';
    return el(
      'label',
      el('input', { type: 'radio', name: id, value, checked: answers[id] === isYes }),
      t(`answer.${value}`),
    );
  };
  return el(
    'fieldset.yes-no',
    { 'aria-describedby': `hint-${id}` },
    el('legend', number, t(`question.${id}`)),
    el('p.soft', { id: `hint-${id}` }, t(`hint.${id}`)),
    el('div.choices', choice(true), choice(false)),
  );
}

/** @param {Answers} answers */
function furtherQuestions(answers) {
  const boxes = CONCERNS.map((id) => checkbox(t(`concern.${id}`), id, { value: 'yes', checked: answers[id] }));
  return card(
    t('advice.further'),
    NETWORK_QUESTIONS.map((id) => question(id, answers)),
    el('fieldset', el('legend', t('advice.concerns')), boxes),
  );
}

/**
 * @param {Record<string, string>} parameters
 * @returns {HTMLElement}
 */
export function drawQuestions(parameters) {
  const given = parseAnswers(parameters);
  const five = QUESTIONS.map((id, index) => question(id, given, `${index + 1}. `));
  const verdict = el('div', { role: 'status' });
  const reasons = el('div');
  const further = furtherQuestions(given);
  const plan = el('div', { 'aria-live': 'polite' });
  const form = el(
    'form.advice',
    el('p', t('advice.lead')),
    card(t('advice.five'), five),
    verdict,
    reasons,
    further,
    plan,
  );

  /** @param {Answers} answers */
  function show(answers) {
    const mayHelp = ['LEDGER', 'LEDGER_OR_DATABASE'].includes(verdictOf(answers) ?? '');
    fill(verdict, verdictNote(answers));
    fill(reasons, reasonsCard(answers));
    further.hidden = !mayHelp;
    fill(plan, mayHelp && ledgerPlan(answers));
  }

  form.addEventListener('change', () => {
    const answers = parseAnswers(readForm(form).values);
    history.replaceState(null, '', `#/${pathTo('advice', formatAnswers(answers))}`);
    show(answers);
  });
  form.addEventListener('submit', (event) => event.preventDefault());
  show(given);
  return form;
}
