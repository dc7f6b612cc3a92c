// One family: its details, its requests, and the rights of its children.
/** @import { Child, Content, Family } from '../types.js' */
import { card, el, facts, lines } from '../../parts.js';
import { claimLine } from '../common/claims.js';
import { formatDay } from '../common/format.js';
import { confirmation, form } from '../common/forms.js';
import { ask } from '../common/server.js';
import { disclosure } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { bankAccountDisclosure } from './bank-account.js';
import { paperPart } from './cards-and-coupons.js';
import { eraseFamilyPart } from './erase-family.js';
import { phoneBadge } from './families.js';
import { letterSheet } from './letters.js';
import { showForPrinting } from './printing.js';
import { rightDisclosure } from './right.js';

/**
 * @param {Record<string, string>} parameters `id` is the family's dossier
 * @returns {Promise<Content>}
 */
export async function drawFamily({ id }) {
  const [family, { claims }] = await Promise.all([ask('family', { id }), ask('requestsOf', { id })]);
  const claimsCard = claims.length > 0 && card(t('inbox.title'), lines(claims.map(claimLine)));
  return el('div.halves', el('div', householdCard(family), claimsCard), el('div', family.children.map(childCard)));
}

/** @param {Family} family */
function householdCard(family) {
  const { household, iban } = family;
  const spacer = el('p');
  return card(
    household.name,
    facts(
      [t('family.number'), household.number],
      [t('family.address'), household.address],
      [t('common.iban'), iban || '–'],
      [t('family.phone'), phoneBadge(household)],
    ),
    spacer,
    disclosure(t('family.lost'), newLetterForm(household.id)),
    bankAccountDisclosure(household.id, iban),
    disclosure(t('eraseFamily.title'), eraseFamilyPart(family)),
  );
}

/** @param {string} id the family's dossier */
function newLetterForm(id) {
  return form(confirmation(t('family.identityChecked')), {
    label: t('family.newLetter'),
    run: async () => showForPrinting(letterSheet(await ask('newLetter', { id }))),
  });
}

/** @param {Child} child */
function childCard(child) {
  return card([child.name, el('small', formatDay(child.born))], child.rights.map(rightDisclosure), paperPart(child));
}
