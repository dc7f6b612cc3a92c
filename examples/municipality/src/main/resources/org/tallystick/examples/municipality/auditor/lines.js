// The lines of one month or payee. The auditor can have one of them proven, or all.
/** @import { Content, JournalLine } from '../types.js' */
/** @import { Journal } from './journal.js' */
import { card, note, output, short, table } from '../../parts.js';
import { formatMoment } from '../common/format.js';
import { button, buttons } from '../common/forms.js';
import { linkButton, progressBar, row } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { proveLine } from './evidence.js';
import { GROUPINGS, describeTotal, formatTotal, linesOf, loadJournal } from './journal.js';

const PAGE_SIZE = 25;

/**
 * @param {Record<string, string>} parameters `scheme` and `posting`; the grouping `by` and the `value` of one group;
 *   and `from`, the index of the first line to show
 * @param {AbortSignal} signal ends the check of all lines
 * @returns {Promise<Content>}
 */
export async function drawLines(parameters, signal) {
  const { scheme, posting, by, value } = parameters;
  const journal = await loadJournal(scheme);
  const lines = linesOf(journal, posting).filter((line) => GROUPINGS[by](line) === value);

  const from = Number(parameters.from ?? 0);
  const to = from + PAGE_SIZE;
  const nextPage = `auditor/lines?${new URLSearchParams({ ...parameters, from: String(to) })}`;
  const title = describeTotal(journal, posting, lines);
  const heads = [t('lines.when'), t('lines.pseudonym'), t('common.amount'), t('lines.proof')];
  const rows = lines.slice(from, to).map((line) => lineRow(journal, line));
  return card(
    title,
    checkAllPart(journal, lines, signal),
    table(title, heads, rows),
    lines.length > to && row(linkButton(nextPage, t('lines.next'))),
  );
}

/**
 * @param {Journal} journal
 * @param {JournalLine[]} lines of all pages
 * @param {AbortSignal} signal
 */
function checkAllPart(journal, lines, signal) {
  const verdict = output();
  const bar = progressBar(lines.length);

  async function checkAll() {
    bar.show(0);
    for (const [index, line] of lines.entries()) {
      if (signal.aborted) {
        return null;
      }
      await proveLine(journal, line);
      bar.show(index + 1);
    }
    return note('good', t('lines.allProven', { count: lines.length }));
  }

  return [row(button({ label: t('lines.checkAll'), run: checkAll }, verdict, { primary: true })), bar.element, verdict];
}

/**
 * @param {Journal} journal
 * @param {JournalLine} line
 */
function lineRow(journal, line) {
  const showProof = async () => note('good', await proveLine(journal, line));
  return [
    formatMoment(line.at),
    short(line.person),
    formatTotal(journal, [line]),
    buttons({ label: t('lines.showProof'), run: showProof }),
  ];
}
