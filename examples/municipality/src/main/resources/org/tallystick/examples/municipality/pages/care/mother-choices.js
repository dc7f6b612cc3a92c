// A mother's other choices: switching care organisation, and consent.
/** @import { Child } from '../../parts.js' */
/** @import { MotherView } from './types.js' */
import { town } from '../common/town.js';
import { deviceLines } from '../kit/devices.js';
import {
  buttons,
  card,
  codeBlock,
  confirmation,
  disclosure,
  el,
  emailSettings,
  form,
  saveAndRedraw,
  selectField,
} from '../kit/kit.js';
import { sharedFacts } from './mother-log.js';
import { requireCare, signConsent } from './mother-phone.js';
import { t } from './texts.js';

/** @returns {Promise<Child>} */
export async function drawChoices() {
  const view = await requireCare();
  const withdraw = {
    label: t('withdraw.save'),
    run: () => saveAndRedraw('WithdrawCareConsent', {}, t('withdraw.done')),
  };
  return [
    await emailSettings(),
    card(
      t('consent.title'),
      sharedFacts(view),
      disclosure(t('withdraw.title'), form([el('p', t('withdraw.hint')), confirmation(t('withdraw.sure'))], withdraw)),
    ),
    (view.moveTo || view.care.phase === 'OPEN') && card(t('move.title'), moveForm(view)),
    card(t('code.lostTitle'), el('p', t('code.lost')), deviceLines(view.phones)),
  ];
}

/** @param {MotherView} view */
function moveForm(view) {
  const { moveTo, handover, colleagues } = view;
  if (moveTo && handover) {
    return [el('p', t('move.done', { to: moveTo.name, from: town.name })), codeBlock(handover)];
  }
  if (moveTo) {
    const stay = { label: t('move.stay'), run: () => saveAndRedraw('WishCareMove', {}) };
    return [el('p', t('move.asked', { to: moveTo.name })), buttons(stay)];
  }
  if (colleagues.length === 0) {
    return el('p', t('move.none'));
  }
  const names = Object.fromEntries(colleagues.map(({ id, name }) => [id, name]));
  return form([el('p', t('move.hint')), selectField(t('move.to'), 'to', names)], {
    label: t('move.save'),
    run: async ({ to }) => saveAndRedraw('WishCareMove', { consent: await signConsent(view, [], to) }),
  });
}
