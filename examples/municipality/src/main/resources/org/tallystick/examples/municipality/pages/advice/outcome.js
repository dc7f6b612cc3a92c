// Renders the advice.
/** @import { Child } from '../../parts.js' */
/** @import { Answers, Question } from './rules.js' */
import { card, el, facts, note } from '../kit/kit.js';
import {
  ENOUGH,
  QUESTIONS,
  besideTheChain,
  isExposed,
  needsBesideDatabase,
  networkOf,
  openQuestions,
  score,
  verdictOf,
} from './rules.js';
import { t } from './texts.js';

/** @param {string[]} sentences */
function bullets(sentences) {
  return el(
    'ul',
    sentences.map((sentence) => el('li', sentence)),
  );
}

/**
 * Lists the five answers, each with an explanation.
 * @param {Answers} answers
 * @param {(id: Question, answer: 'yes' | 'no') => string} reasonFor
 * @returns {HTMLElement}
 */
export function answerList(answers, reasonFor) {
  const items = QUESTIONS.map((id) => {
    const answer = answers[id] ? 'yes' : 'no';
    return el(
      'li',
      el('b', `${t(`topic.${id}`)}: ${t(`answer.${answer}`).toLowerCase()}.`),
      ' ',
      reasonFor(id, answer),
    );
  });
  return el('ol', items);
}

/**
 * @param {Answers} answers
 * @returns {HTMLElement}
 */
export function verdictNote(answers) {
  const verdict = verdictOf(answers);
  if (!verdict) {
    return el('p.soft', t('advice.open', { count: openQuestions(answers) }));
  }
  const tally = t('advice.score', { score: score(answers), enough: ENOUGH });
  const tone = verdict === 'LEDGER_OR_DATABASE' ? 'warn' : 'good';
  return note(tone, el('h2', t(`verdict.${verdict}`)), el('p', tally, ' ', t(`because.${verdict}`)));
}

/**
 * @param {Answers} answers
 * @returns {Child} nothing until all questions are answered
 */
export function reasonsCard(answers) {
  const verdict = verdictOf(answers);
  if (!verdict) {
    return null;
  }
  const why = card(
    t('advice.why'),
    answerList(answers, (id, answer) => t(`why.${id}-${answer}`)),
  );
  const remedies = needsBesideDatabase(answers).map((id) => t(`instead.${id}`));
  return [why, verdict !== 'LEDGER' && card(t('advice.instead'), bullets([t('instead.always'), ...remedies]))];
}

/** @param {Answers} answers */
function networkCard(answers) {
  const network = networkOf(answers);
  if (!network) {
    return el('p.soft', t('advice.networkOpen'));
  }
  const rights = facts(
    [t('right.verify'), t(network === 'CLOSED' ? 'right.members' : 'right.all')],
    [t('right.read'), t(`read.${network}`)],
    [t('right.write'), t(network === 'OPEN' ? 'right.all' : 'right.members')],
  );
  const warning = network !== 'CLOSED' && isExposed(answers) && note('warn', t(`exposed.${network}`));
  return card(t(`network.${network}`), el('p', t(`about.${network}`)), rights, warning);
}

/**
 * The network type, what belongs on-chain and off-chain, and the costs.
 * @param {Answers} answers
 * @returns {Child}
 */
export function ledgerPlan(answers) {
  const beside = [t('beside.always'), ...besideTheChain(answers).map((id) => t(`beside.${id}`))];
  return [
    networkCard(answers),
    card(t('advice.on'), el('p', t('advice.onChain'))),
    card(t('advice.beside'), bullets(beside)),
    card(t('advice.costs'), bullets([t('cost.nodes'), t('cost.governance'), t('cost.input'), t('cost.people')])),
  ];
}
