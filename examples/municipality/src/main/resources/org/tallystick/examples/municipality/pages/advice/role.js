// The role for people deciding whether to build on a ledger. Requires no key.
/** @import { Screen } from '../kit/router.js' */
import { drawExamples } from './examples.js';
import { drawQuestions } from './questions.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('advice.questions'), title: t('advice.title'), draw: drawQuestions },
  examples: { tab: t('advice.examples'), title: t('advice.examples'), draw: drawExamples },
};
