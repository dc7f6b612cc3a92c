// Three Dutch municipal systems, assessed against the five questions.
/** @import { Example } from './rules.js' */
import { card, el, linkButton, pathTo } from '../kit/kit.js';
import { answerList } from './outcome.js';
import { EXAMPLES, formatAnswers, verdictOf } from './rules.js';
import { t } from './texts.js';

/** @param {Example} example */
function exampleCard(example) {
  const answers = EXAMPLES[example];
  const name = t(`example.${example}-name`);
  const verdict = verdictOf(answers);
  return card(
    name,
    el('p', t(`example.${example}-what`)),
    answerList(answers, (id) => t(`example.${example}-${id}`)),
    verdict && el('p', el('b', `${t(`verdict.${verdict}`)}.`), ' ', t(`example.${example}-so`)),
    linkButton(pathTo('advice', formatAnswers(answers)), t('advice.try', { name })),
  );
}

/** @returns {HTMLElement} */
export function drawExamples() {
  return el('div.advice', /** @type {Example[]} */ (Object.keys(EXAMPLES)).map(exampleCard));
}
