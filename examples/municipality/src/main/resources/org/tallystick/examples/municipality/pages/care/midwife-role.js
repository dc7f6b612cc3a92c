// A midwife's screens: her cases, and approval of extra hours.
/** @import { Screen } from '../kit/router.js' */
/** @import { CaseView } from './types.js' */
import { town } from '../common/town.js';
import {
  card,
  el,
  form,
  inputField,
  linkButton,
  pathTo,
  read,
  row,
  session,
  signFreshStatement,
  textArea,
} from '../kit/kit.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { assessForm, indicationForms, takeStep } from './case-forms.js';
import { addressLine, hoursCard, visitsCard } from './case-parts.js';
import { randomHash, wordHash } from './hashes.js';
import { formatHours, parseQuarters } from './hours.js';
import { t } from './texts.js';

export * from '../kit/staff.js';

const MAX_REASON = 200;

export const narrow = true;

/** @returns {string} */
export function name() {
  return t('team.midwife');
}

/** @type {Screen['draw']} */
async function drawFamilies() {
  /** @type {CaseView[]} */
  const cases = await read('MyCareCases');
  const cards = cases.map((care) =>
    card(
      care.name,
      el('p.soft', addressLine(care)),
      el('p', t('families.left', { hours: formatHours(care.hours.left) })),
      row(linkButton(pathTo('midwife/family', { id: care.id }), t('extra.title'), { primary: true })),
    ),
  );
  return cards.length > 0 ? cards : el('p', t('families.none'));
}

/** @param {CaseView} care */
function extraForm(care) {
  const salt = randomHash();
  /** @param {Record<string, string>} values */
  const run = async ({ extra, reason }) => {
    const quarters = parseQuarters(extra);
    const key = { supplier: town.organisation, id: await wordHash(salt, care.onLedger, quarters) };
    const word = await signFreshStatement(session.client, 'agreement', 'MidwifeWord', { word: key });
    return takeStep(care, 'GiveExtraHours', { quarters, reason, salt, word }, t('extra.done'));
  };
  const fields = [
    inputField(t('extra.hours'), 'extra', { type: 'number', step: 0.01 }),
    textArea(t('extra.reason'), 'reason', { maxLength: MAX_REASON }),
    el('p.soft', t('extra.hint')),
  ];
  return form(fields, { label: t('extra.sign'), run });
}

/** @type {Screen['draw']} */
async function drawFamily({ id }) {
  /** @type {CaseView} */
  const care = await read('ShowCareCase', { id });
  const { born } = care.indication;
  return [
    card(care.name, born ? extraForm(care) : [el('p', t('family.birthFirst')), assessForm(care)]),
    hoursCard(care),
    visitsCard(care, care.visits),
    born && card(t('case.change'), indicationForms(care)),
  ];
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('families.title'), title: t('families.title'), draw: drawFamilies },
  family: { under: '', title: t('extra.title'), draw: drawFamily },
  staff: { tab: t('staff.title'), title: t('staff.title'), draw: () => staffList() },
};
