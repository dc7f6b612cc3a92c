// Changes to one scheme. Stopping it takes effect immediately; all other changes need four-eyes approval.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme } from '../common/town.js' */
import { listSchemes } from '../common/town.js';
import {
  buttons,
  card,
  confirmation,
  el,
  form,
  formatDecimal,
  inputField,
  moneyField,
  parseCents,
  refuse,
  saveAndRedraw,
} from '../kit/kit.js';
import { schemeCard } from './overview.js';
import { passOfferCards } from './pass-offers.js';
import { t } from './texts.js';

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawScheme({ name }) {
  const listed = (await listSchemes()).find(({ scheme }) => scheme.name === name) ?? refuse('NotFound');
  const changes = !listed.hasEnded && [
    extension(listed),
    listed.state === 'ACTIVE' ? stop(listed) : resumeOrEnd(listed),
  ];
  const offers = listed.offer.form === 'PASS' && !listed.hasEnded && (await passOfferCards(listed.scheme));
  return el('div.scheme-tiles', schemeCard(listed), offers, changes);
}

/** @param {ListedScheme} listed */
function extension({ scheme, last, plan }) {
  const fields = [
    moneyField(t('newScheme.budget'), 'budget', { value: formatDecimal(plan?.terms.budget ?? 0) }),
    inputField(t('newScheme.lastDay'), 'last', { type: 'date', value: last, min: last }),
  ];
  /** @param {Record<string, string>} values */
  const run = (values) =>
    saveAndRedraw('ExtendScheme', { scheme, budget: parseCents(values.budget), last: values.last });
  return card(t('scheme.extend'), form(fields, { label: t('schemes.askApproval'), run }));
}

/** @param {ListedScheme} listed */
function stop({ scheme }) {
  const run = () => saveAndRedraw('PauseScheme', { scheme }, t('scheme.hasStopped'));
  return card(t('scheme.stop'), el('p', t('scheme.stopExplained')), buttons({ label: t('scheme.stopNow'), run }));
}

/** @param {ListedScheme} listed */
function resumeOrEnd({ scheme }) {
  return card(
    t('scheme.resumeOrEnd'),
    el('p', t('scheme.needsColleague')),
    buttons({ label: t('scheme.resume'), run: () => saveAndRedraw('ResumeScheme', { scheme }) }),
    form(confirmation(t('scheme.confirmEnd')), {
      label: t('scheme.end'),
      run: () => saveAndRedraw('CloseScheme', { scheme }),
    }),
  );
}
