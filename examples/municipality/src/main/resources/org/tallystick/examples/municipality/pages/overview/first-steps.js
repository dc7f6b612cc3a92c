// Onboarding: guides a new user to their first invoice.
import { badge, card, el, linkButton, pathInRole } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{step: keyof typeof SCREENS, isYours: boolean, order?: string}} NextStep */

/** The steps in order, each with the screen where it is performed or tracked. */
const SCREENS = {
  PARTICULARS: 'organisation',
  PROPOSE: 'new-agreement',
  SIGN: 'agreements',
  STATE: 'new-statement',
  ACCEPT: 'statements',
};

/**
 * @param {NextStep} next
 * @returns {HTMLElement}
 */
export function firstStepsCard(next) {
  const steps = /** @type {NextStep['step'][]} */ (Object.keys(SCREENS));
  const reached = steps.indexOf(next.step);
  const items = steps.map((step, place) =>
    el(
      'li',
      { 'aria-current': place === reached && 'step' },
      el(place === reached ? 'b' : 'span', t(`firstStep.${step}`)),
      place < reached && [' ', badge('good', t('start.done'))],
      place === reached && instructions(next),
    ),
  );
  return card(t('start.title'), el('p.soft', t('start.explained')), el('ol.steps.overview-steps', items));
}

/**
 * Any user can track a proposal or a work statement. The other steps are specific to one role or party.
 * @param {NextStep} next
 */
function instructions({ step, isYours, order }) {
  if (order) {
    return [el('p', t('start.ordered')), linkButton(pathInRole('order', { id: order }), t('start.toOrder'))];
  } else if (!isYours && step !== 'SIGN' && step !== 'ACCEPT') {
    return el('p', t(`stepOfOthers.${step}`));
  }
  const button = linkButton(pathInRole(SCREENS[step]), t(`stepButton.${step}`), { primary: isYours });
  return [el('p', t(`stepHelp.${step}`)), button];
}
