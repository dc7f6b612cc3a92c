// Exports a journal for a spreadsheet, with the separators of the reader's language.
/** @import { Journal } from './journal.js' */
import { download } from '../../parts.js';
import { formatDecimal } from '../common/amounts.js';
import { formatIsoDay } from '../common/format.js';
import { t } from '../texts/texts.js';
import { POSTINGS } from './journal.js';

/** Tells a spreadsheet that the file is in UTF-8. */
const BYTE_ORDER_MARK = '\uFEFF';

/**
 * Offers the file as a download.
 * @param {Journal} journal
 */
export function exportCsv({ scheme, offer, lines, centsPerUnit }) {
  const heads = t('totals.csvColumns').split(' ');
  const rows = lines.map((line) => [
    withoutFormula(offer.title),
    formatIsoDay(line.at),
    POSTINGS[line.posting],
    formatDecimal(line.units * centsPerUnit),
    line.person,
    line.shop ?? '',
    line.height,
    line.transaction,
  ]);
  download(`${scheme.replaceAll('/', '-')}.csv`, BYTE_ORDER_MARK + [heads, ...rows].map(formatRow).join(''));
}

/**
 * A spreadsheet may run a text that does not begin with a letter as a formula; an apostrophe before it prevents that.
 * @param {string} freeText
 */
function withoutFormula(freeText) {
  return /^\P{L}/u.test(freeText) ? `'${freeText}` : freeText;
}

/** @param {(string | number)[]} cells */
function formatRow(cells) {
  const quoted = cells.map((cell) => `"${String(cell).replaceAll('"', '""')}"`);
  return `${quoted.join(t('locale.csvSeparator'))}\r\n`;
}
