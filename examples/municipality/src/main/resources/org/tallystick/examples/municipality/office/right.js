// The part of a family's screen with the history of one right, and the ways to correct it.
/** @import { Offer, Right, Spending } from '../types.js' */
import { el, lines } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { formatUnits, parseUnits } from '../common/amounts.js';
import { formatMoment } from '../common/format.js';
import { buttons, checkbox, form, selectField, unitsField } from '../common/forms.js';
import { schemeOfRight } from '../common/rights.js';
import { badge, disclosure, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';

/**
 * A correction has no free text, because its reason stays on the ledger for good.
 * @type {Record<string, string>}
 */
const CORRECTIONS = { MISTAKE: t('right.mistake'), REVIEW: t('right.review') };

/**
 * @param {Right} right
 * @returns {HTMLElement}
 */
export function rightDisclosure(right) {
  const { offer, ended } = schemeOfRight(right);
  const summary = [
    `${offer.title}: `,
    el('b', formatUnits(offer, right.left)),
    ended ? t('right.lapsed') : t('right.left'),
    blockedBadge(right),
  ];
  const history = [
    ...right.grants.toReversed().map((grant) => grantLine(offer, grant)),
    ...right.spent.toReversed().map((spending) => spendingLine(offer, spending)),
  ];
  return disclosure(
    summary,
    lines(history),
    !ended && [el('h3', t('right.correctTitle')), correctionForm(offer, right)],
  );
}

/** @param {{active: boolean}} rightOrGrant */
function blockedBadge({ active }) {
  return !active && [' ', badge('bad', t('right.blocked'))];
}

/**
 * @param {Offer} offer
 * @param {Right['grants'][number]} grant
 */
function grantLine(offer, grant) {
  const reason = CORRECTIONS[grant.reason] ?? t('common.granted');
  return spread([reason, blockedBadge(grant)], el('b', formatUnits(offer, grant.granted)));
}

/**
 * @param {Offer} offer
 * @param {Spending} spending
 */
function spendingLine(offer, { shop, at, amount, refunded, card, number }) {
  const reverse = { label: t('right.reverse'), run: () => saveAndRedraw('reverse', { payment: { card, number } }) };
  return [
    spread([shop, el('small', formatMoment(at))], `− ${formatUnits(offer, amount - refunded)}`),
    refunded < amount && disclosure(t('right.dispute'), buttons(reverse)),
  ];
}

/**
 * @param {Offer} offer
 * @param {Right} right
 */
function correctionForm(offer, { owner, grants, active }) {
  const fields = [
    unitsField(offer, 'granted', { units: grants[0].granted }),
    selectField(t('right.reason'), 'reason', CORRECTIONS),
    checkbox(t('right.blocked'), 'blocked', { checked: !active }),
  ];
  return form(fields, {
    label: t('right.correct'),
    run: ({ granted, blocked, reason }) =>
      saveAndRedraw('correct', { owner, granted: parseUnits(offer, granted), active: !blocked, reason }),
  });
}
