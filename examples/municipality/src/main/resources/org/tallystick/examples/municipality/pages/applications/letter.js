// The letter with a decision on an application, or with the answer to an objection.
/** @import { Decision } from './types.js' */
import { town } from '../common/town.js';
import { defineLetterTemplate, el, formatsIn, letter } from '../kit/kit.js';
import { answerBody, answerTitle, decisionBody, decisionTitle, howToObject } from './decision.js';
import { t } from './texts.js';

defineLetterTemplate('application-decision', ({ recipient, language, values }) => {
  /** @type {{name: string, appliedAt: string, decision: Decision}} */
  const { name, appliedAt, decision } = values;
  const say = t.in(language);
  const answer = decision.objection?.answer;
  const heading = {
    sender: [town.name, town.address],
    recipient,
    references: [[say('letter.date'), formatsIn(language).formatDay(answer?.at ?? decision.at)]],
    subject: answer ? answerTitle(answer.isUpheld, language) : decisionTitle(decision, language),
    language,
  };
  const body = answer
    ? [el('p', say('letter.objected', { at: decision.at })), answerBody(decision, language)]
    : [
        el('p', say('letter.applied', { at: appliedAt })),
        decisionBody(decision, language),
        decision.isGranted && el('p', say('letter.howToUse', { address: town.publicUrl })),
        howToObject(decision, language),
      ];
  const closing = el('p', say('letter.closing', { town: town.name }));
  return letter(heading, el('div.decision', el('p', say('letter.greeting', { name })), body, closing));
});
