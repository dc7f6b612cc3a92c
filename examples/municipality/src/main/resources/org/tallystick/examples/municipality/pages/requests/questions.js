// Lets a family or shop contact a person at the office.
import { town } from '../common/town.js';
import { card, el, form, lines, read, saveAndRedraw, textArea } from '../kit/kit.js';
import { questionLine } from './lines.js';
import { t } from './texts.js';

/**
 * A form for a question, above the earlier questions and complaints with their answers.
 * @returns {Promise<HTMLElement>}
 */
export async function questionsCard() {
  const { questions } = await read('MyRequests');
  return card(
    t('question.askPerson'),
    el('p', t('question.contact', { help: town.help })),
    form(textArea(t('question.yours'), 'text'), {
      label: t('request.send'),
      run: ({ text }) => saveAndRedraw('AskQuestion', { text }, t('question.sent')),
    }),
    questions.length > 0 && lines(questions.toReversed().map(questionLine)),
  );
}
