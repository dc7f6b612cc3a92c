// Three systems of Dutch municipalities, put to the five questions.
import { card, el, linkButton, pathTo } from '../kit/kit.js';
import { answerList } from './outcome.js';
import { EXAMPLES, formatAnswers, verdictOf } from './rules.js';
import { t } from './texts.js';

/** @returns {HTMLElement} */
export function drawExamples() {
  const cards = Object.entries(EXAMPLES).map(([name, answers]) =>
    card(
      t(`example.${name}-name`),
      el('p', t(`example.${name}-what`)),
      answerList(answers, (id) => t(`example.${name}-${id}`)),
      el('p', el('b', `${t(`verdict.${verdictOf(answers)}`)}.`), ' ', t(`example.${name}-so`)),
      linkButton(pathTo('advice', formatAnswers(answers)), t('advice.try', { name: t(`example.${name}-name`) })),
    ),
  );
  return el('div.advice', cards);
}
