// Shared components of these screens.
/** @import { Child } from '../../parts.js' */
/** @import { Outline, Phase, PollView, Voter } from './types.js' */
import {
  badge,
  el,
  facts,
  form,
  formatMoment,
  formatMoney,
  formatNumber,
  inputField,
  lines,
  link,
  pathInRole,
  read,
} from '../kit/kit.js';
import { questionsOf, ruleOf } from '../vote/ballot-form.js';
import { t } from './texts.js';

/** As `RollFile.MAX_FOUND`. */
const MAX_FOUND = 20;

/** @type {Partial<Record<Phase, string>>} */
const TONES = { OPEN: 'good', COUNTED: 'good', VOID: 'bad', WITHDRAWN: 'bad', FAILED: 'bad', ANNULLED: 'bad' };

/**
 * @param {Pick<PollView, 'order' | 'head'>} view
 * @returns {HTMLElement}
 */
export function phaseBadge({ order, head }) {
  if (!head) {
    return badge('warn', order ? t('phase.waits') : t('phase.draft'));
  }
  const phase = head.interventions.annulment ? 'ANNULLED' : head.phase;
  return badge(TONES[phase] ?? 'warn', t(`phase.${phase}`));
}

/**
 * @param {string} poll
 * @param {string} name
 * @returns {HTMLElement}
 */
export function backToPoll(poll, name) {
  return el('p', link(pathInRole('poll', { id: poll }), t('poll.back', { name })));
}

/**
 * Renders an outline read-only.
 * @param {Outline} outline
 * @param {...Child[]} further facts, each `[name, value]`
 * @returns {Child}
 */
export function outlineText(outline, ...further) {
  const questions = questionsOf(outline).map((question) => {
    const { answers, blank, budget, costs } = question;
    const rules = [ruleOf(question), blank && t('outline.blank'), budget && t('outline.budget', { budget })];
    const items = answers.map((answer, place) => el('li', answer, costs && ` (${formatMoney(costs[place])})`));
    return el(
      'div.poll-question',
      el('b', question.question),
      el('small', rules.filter(Boolean).join(' ')),
      el('ol', items),
    );
  });
  return [
    outline.description && el('p', outline.description),
    questions,
    facts(
      [t('outline.opens'), formatMoment(outline.opens)],
      [t('outline.closes'), formatMoment(outline.closes)],
      [t('outline.minTurnout'), formatNumber(outline.minTurnout)],
      ...further,
    ),
  ];
}

/**
 * A form for searching a poll's voter list.
 * @param {string} poll
 * @param {(voter: Voter) => Child} [actionFor]
 * @returns {HTMLElement}
 */
export function voterSearch(poll, actionFor = () => null) {
  /** @param {Record<string, string>} values */
  async function run({ search }) {
    /** @type {Voter[]} */
    const voters = await read('FindVoters', { poll, text: search });
    const items = voters.map((voter) => [
      el('b', voter.name),
      el('small', voter.address || t('search.secret')),
      actionFor(voter),
    ]);
    return [lines(items, t('search.none')), voters.length === MAX_FOUND && el('p.soft', t('search.more'))];
  }
  return form(inputField(t('search.label'), 'search', { type: 'search', maxlength: 60 }), {
    label: t('search.run'),
    run,
  });
}
