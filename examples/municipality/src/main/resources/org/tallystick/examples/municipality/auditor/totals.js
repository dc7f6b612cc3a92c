// The auditor's first screen: the proven totals of each scheme.
/** @import { Content } from '../types.js' */
/** @import { Journal } from './journal.js' */
import { el, facts, link } from '../../parts.js';
import { formatEuros } from '../common/amounts.js';
import { formatMoment } from '../common/format.js';
import { buttons } from '../common/forms.js';
import { schemeOf, town } from '../common/state.js';
import { badge, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { exportCsv } from './csv.js';
import { POSTINGS, formatTotal, linesOf, loadJournal, unitsOf } from './journal.js';

/** @returns {Promise<Content>} */
export async function drawTotals() {
  const journals = await Promise.all(town.schemes.map(({ scheme }) => loadJournal(scheme.name)));
  return [
    el('p', t('totals.intro')),
    el('div.tiles', journals.map(totalsCard)),
    el('small', t('totals.compareId'), el('code', town.chainId)),
  ];
}

/** @param {Journal} journal */
function totalsCard(journal) {
  const { time, signers, validators } = journal.proof;
  const signedBy = t('totals.signedBy', { time: formatMoment(time), signers: signers.length, validators });
  return el(
    'section.sums',
    spread(el('h2', journal.offer.title), badge('good', t('totals.proven'))),
    facts(...Object.keys(POSTINGS).map((posting) => postingFact(journal, posting)), remainderFact(journal)),
    el('small', signedBy),
    buttons({ label: t('totals.export'), run: () => exportCsv(journal) }),
  );
}

/**
 * @param {Journal} journal
 * @param {string} posting
 * @returns {[string, Content]}
 */
function postingFact(journal, posting) {
  const path = `auditor/parts?${new URLSearchParams({ scheme: journal.scheme, posting })}`;
  return [POSTINGS[posting], link(path, formatTotal(journal, linesOf(journal, posting)))];
}

/**
 * @param {Journal} journal
 * @returns {[string, Content]}
 */
function remainderFact(journal) {
  /** @param {string} posting */
  const total = (posting) => unitsOf(linesOf(journal, posting));
  const units = total('GRANTED') - total('PAID') + total('REFUNDED');
  const label = schemeOf({ name: journal.scheme }).ended ? t('common.lapsed') : t('totals.remainder');
  return [label, el('b', formatEuros(units * journal.centsPerUnit))];
}
