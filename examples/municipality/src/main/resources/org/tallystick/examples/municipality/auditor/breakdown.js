// One total of a scheme, divided by month and by payee.
/** @import { Content } from '../types.js' */
/** @import { Journal } from './journal.js' */
import { card, el, link, short, table } from '../../parts.js';
import { formatMonth } from '../common/format.js';
import { t } from '../texts/texts.js';
import { GROUPINGS, describeTotal, formatTotal, linesOf, loadJournal } from './journal.js';

/**
 * @typedef {object} Division
 * @property {string} by a key of `GROUPINGS`
 * @property {string} title
 * @property {(value: string) => Content} label shows the key of a group
 */

/** @type {Division} */
const BY_MONTH = { by: 'month', title: t('breakdown.month'), label: formatMonth };

/** @type {Division} */
const BY_PAYEE = { by: 'shop', title: t('breakdown.payee'), label: short };

/**
 * @param {Record<string, string>} parameters the name of the `scheme`, and the `posting` whose total is divided
 * @returns {Promise<Content>}
 */
export async function drawBreakdown({ scheme, posting }) {
  const journal = await loadJournal(scheme);
  const divisions = posting === 'GRANTED' ? [BY_MONTH] : [BY_MONTH, BY_PAYEE];
  const cards = divisions.map((division) => divisionCard(journal, posting, division));
  return [el('p.lead', describeTotal(journal, posting, linesOf(journal, posting))), el('div.halves', cards)];
}

/**
 * @param {Journal} journal
 * @param {string} posting
 * @param {Division} division
 */
function divisionCard(journal, posting, { by, title, label }) {
  const groups = Map.groupBy(linesOf(journal, posting), GROUPINGS[by]);
  const rows = Array.from(groups, ([value, lines]) => {
    const path = `auditor/lines?${new URLSearchParams({ scheme: journal.scheme, posting, by, value })}`;
    return [label(value), lines.length, link(path, formatTotal(journal, lines))];
  });
  return card(title, table(title, [title, t('breakdown.lines'), t('common.amount')], rows));
}
