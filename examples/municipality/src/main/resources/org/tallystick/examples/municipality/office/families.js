// Finds a family. The search stays out of the address, and so out of the browser's history.
/** @import { Content, Household } from '../types.js' */
import { card, el, link, table } from '../../parts.js';
import { form, inputField } from '../common/forms.js';
import { ask } from '../common/server.js';
import { badge, linkButton, row, showStep } from '../common/widgets.js';
import { t } from '../texts/texts.js';

/** The operation `families` answers with at most this many. */
const MAX_RESULTS = 50;

/** @returns {Promise<Content>} */
export async function drawFamilies() {
  const results = el('div');
  /** @param {string} search */
  const showResults = async (search) => showStep(results, resultsTable(await ask('families', { search })));
  await showResults('');

  const field = inputField(t('families.searchLabel'), 'search', { required: false });
  return [
    row(linkButton('office/letters', t('families.printLetters')), linkButton('office/erased', t('erasures.title'))),
    card(null, form(field, { label: t('families.search'), run: ({ search }) => showResults(search) }), results),
  ];
}

/**
 * Whether a family has activated a phone.
 * @param {Household} household
 * @returns {HTMLElement}
 */
export function phoneBadge({ activated }) {
  return activated ? badge('good', t('family.phoneInUse')) : badge('warn', t('family.noPhoneYet'));
}

/** @param {Household[]} households */
function resultsTable(households) {
  if (households.length === 0) {
    return el('p', t('families.noneFound'));
  }
  const heads = [t('common.name'), t('family.number'), t('family.address'), t('family.phone')];
  const rows = households.map((household) => [
    link(`office/family?id=${household.id}`, household.name),
    household.number,
    household.address,
    phoneBadge(household),
  ]);
  return [
    table(t('families.title'), heads, rows),
    households.length === MAX_RESULTS && el('small', t('families.firstResults')),
  ];
}
