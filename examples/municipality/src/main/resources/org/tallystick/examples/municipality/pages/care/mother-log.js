// A mother's onboarding, and her responses to visits.
/** @import { Child } from '../../parts.js' */
/** @import { VisitAnswer } from './hashes.js' */
/** @import { MotherView, VisitView } from './types.js' */
import { town } from '../common/town.js';
import { button, card, el, form, note, output, redraw, row, saveAndRedraw } from '../kit/kit.js';
import { hoursCard, visitText, visitsCard } from './case-parts.js';
import { awaitChange, requireCare, signConsent } from './mother-phone.js';
import { contestCard } from './mother-start.js';
import { t } from './texts.js';

/** @param {MotherView} view */
function newLetterCard({ unusedLetter }) {
  return unusedLetter ? contestCard(t('contest.letterTitle'), t('contest.letter', { at: unusedLetter })) : null;
}

/**
 * @param {MotherView} view
 * @param {VisitAnswer[]} answers
 * @param {string} message
 */
async function sign(view, answers, message) {
  return saveAndRedraw('SignCareLog', { answers, consent: await signConsent(view, answers) }, message);
}

/**
 * @param {MotherView} view
 * @returns {HTMLElement}
 */
export function sharedFacts({ insurer, insured }) {
  const facts = [
    t('consent.log', { organisation: town.name }),
    t('consent.insurer', { insurer: insurer.name, insured }),
    t('consent.ledger'),
    t('consent.silence'),
  ];
  return el(
    'ul.care-facts',
    facts.map((fact) => el('li', fact)),
  );
}

/**
 * A mother can view her log even without giving consent.
 * @param {MotherView} view
 * @returns {Child}
 */
export function consentCard(view) {
  const { care } = view;
  const agree = { label: t('consent.agree'), run: () => sign(view, [], t('consent.done')) };
  return [
    newLetterCard(view),
    card(
      t('consent.greeting', { name: care.name }),
      view.canConsent
        ? form([sharedFacts(view), el('p', t('consent.free'))], agree)
        : el('p', t('reason.WithdrawnOnOtherPhone')),
    ),
    care.visits.length > 0 && [hoursCard(care), visitsCard(care, care.visits)],
  ];
}

/**
 * @param {MotherView} view
 * @param {VisitView} visit
 */
function questionCard(view, visit) {
  const result = output();
  /** @type {(label: string, isAccepted: boolean, message: string) => HTMLElement} */
  const answer = (label, isAccepted, message) =>
    button({ label, run: () => sign(view, [{ line: visit.line.id, isAccepted }], message) }, result, {
      primary: isAccepted,
    });
  return card(
    t('log.question'),
    visitText(visit, view.care),
    row(answer(t('log.yes'), true, t('log.accepted')), answer(t('log.no'), false, t('log.rejected'))),
    result,
  );
}

/**
 * Draws the log, and draws it again when it changes.
 * @param {Record<string, string>} _parameters
 * @param {AbortSignal} signal
 * @returns {Promise<Child>}
 */
export async function drawLog(_parameters, signal) {
  const view = await requireCare();
  awaitChange(view, signal).then((hasChanged) => (hasChanged ? redraw(t('log.changed')) : undefined));
  const { care } = view;
  const open = care.visits.filter(({ line }) => line.answer === 'OPEN');
  const others = care.visits.filter((visit) => !open.includes(visit));
  return [
    newLetterCard(view),
    care.phase !== 'OPEN' && note('good', t('log.over')),
    care.phase !== 'ON_PAPER' && open.map((visit) => questionCard(view, visit)),
    hoursCard(care),
    (others.length > 0 || open.length === 0) && visitsCard(care, others),
  ];
}
