// How a family or a shop reaches a person at the office.
/** @import { Question } from '../types.js' */
import { card, el, lines, note } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { t } from '../texts/texts.js';
import { form, textArea } from './forms.js';
import { ask } from './server.js';
import { town } from './state.js';

/**
 * A form for a question, above the earlier questions and their answers.
 * @returns {Promise<HTMLElement>}
 */
export async function questionsCard() {
  const { questions } = await ask('myRequests');
  return card(
    t('help.askPerson'),
    el('p', t('help.contact', { help: town.help })),
    form(textArea(t('help.question'), 'text'), {
      label: t('common.send'),
      run: ({ text }) => saveAndRedraw('askQuestion', { text }, t('help.sent')),
    }),
    questions.length > 0 && lines(questions.toReversed().map(questionLine)),
  );
}

/** @param {Question} asked */
function questionLine({ question }) {
  return [question.text, question.answer ? note('good', question.answer) : el('small', t('help.noAnswer'))];
}
