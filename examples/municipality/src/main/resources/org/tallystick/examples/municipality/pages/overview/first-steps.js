// Leads a newcomer from nothing to a first invoice.
import { badge, card, el, linkButton, pathInRole } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{step: keyof typeof SCREENS, isYours: boolean, order?: string}} NextStep */

/** The steps in their order, each with the screen on which it is taken or followed. */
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
 * Every reader can follow a proposal and a statement. The other steps are for one role or side.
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
