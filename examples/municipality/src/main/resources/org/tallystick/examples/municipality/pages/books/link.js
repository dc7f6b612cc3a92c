// The financial system integration: pending and failed deliveries, remedies, and journal entries.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/kit.js' */
/** @import { Named } from './parts.js' */
import {
  buttons,
  card,
  confirmation,
  dataTable,
  disclosure,
  el,
  facts,
  form,
  formatDay,
  formatMoney,
  formatNumber,
  keyFigures,
  lines,
  link,
  moneyColumn,
  note,
  pathInRole,
  read,
  redraw,
  saveAndRedraw,
  spread,
  write,
} from '../kit/kit.js';
import { moneyUnlessZero } from './parts.js';
import { t } from './texts.js';

/**
 * As `BookEntry.JournalLine`.
 * @typedef {object} Line
 * @property {number} year
 * @property {Named<'purpose'>} purpose
 * @property {string} account
 * @property {string} costCentre
 * @property {string} reference
 * @property {number} debit
 * @property {number} credit
 */

/**
 * As `BookEntry`.
 * @typedef {object} Entry
 * @property {string} key
 * @property {number} number
 * @property {Named<'kind'>} kind
 * @property {string} date
 * @property {string} reference
 * @property {string} counterpartyName
 * @property {number} cents
 * @property {Line[]} lines
 */

/** @typedef {{kind: Named<'fault'>, status: number, since: string, nextTry: string}} Trouble */

/**
 * As `DeliveryOperations.DeliveryStatus`.
 * @typedef {object} Status
 * @property {boolean} isLinked
 * @property {{last: number, handled: number, aside: number}} progress
 * @property {Entry} [next]
 * @property {Trouble} [delivering]
 * @property {Trouble} [reading]
 * @property {{entry: Entry, reason: string}[]} aside
 * @property {Entry[]} entries
 */

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawLink({ before }) {
  /** @type {Status} */
  const status = await read('ShowDeliveries', { before: before ? Number(before) : undefined });
  const { last, handled, aside } = status.progress;
  const oldest = status.entries.at(-1)?.number ?? 1;
  return [
    card(
      null,
      keyFigures(
        [t('link.delivered'), formatNumber(handled - aside)],
        [t('link.waiting'), formatNumber(last - handled)],
        [t('link.aside'), formatNumber(aside)],
      ),
      condition(status),
    ),
    status.aside.length > 0 && asideCard(status),
    card(
      t('entries.title'),
      entryTable(status),
      oldest > 1 && link(pathInRole('books', { before: oldest }), t('entries.older')),
    ),
  ];
}

/**
 * @param {Status} status
 * @returns {Child}
 */
function condition({ isLinked, delivering, reading, next }) {
  const failure = delivering ?? reading;
  if (!isLinked) {
    return note('warn', t('link.none'));
  }
  if (!failure) {
    return el('p', t('link.works'));
  }
  const { kind, status, since, nextTry } = failure;
  const retry = async () => {
    await read('RetryLinkNow', {});
    await redraw(t('link.hurried'));
  };
  return [
    note(
      'bad',
      el('b', t(delivering ? 'link.stalled' : 'link.unread', { since })),
      ` ${t(`fault.${kind}`)} `,
      status > 0 && `${t('link.status', { status })} `,
      t('link.nextTry', { nextTry }),
    ),
    buttons({ label: t('link.retry'), run: retry }),
    delivering && next && disclosure(t('link.onlyOne'), skipForm(next)),
  ];
}

/** @param {Entry} entry */
function skipForm({ number, reference }) {
  return form(el('p', t('link.skipExplained', { number, reference })), {
    label: t('link.skip'),
    run: () => saveAndRedraw('SetEntryAside', { number }),
  });
}

/** @param {number[]} numbers */
async function offer(numbers) {
  const count = await write('OfferEntries', { numbers });
  await redraw(count > 0 ? note('warn', t('aside.refused', { count })) : t('aside.arrived'));
}

/** @param {Status} status */
function asideCard({ aside }) {
  const items = aside.map(({ entry, reason }) =>
    el(
      'div.books-party',
      spread([entryLink(entry), ` ${t(`kind.${entry.kind}`)} ${entry.reference}`], el('b', formatMoney(entry.cents))),
      reason && el('p.soft', t('aside.reason', { reason })),
      disclosure(
        t('aside.byHand'),
        form(confirmation(t('aside.byHandSure')), {
          label: t('aside.close'),
          run: () => saveAndRedraw('BookedByHand', { number: entry.number }),
        }),
      ),
    ),
  );
  const numbers = aside.map(({ entry }) => entry.number);
  return card(
    t('link.aside'),
    el('p', t('aside.explained')),
    lines(items),
    buttons({ label: t('aside.offer'), run: () => offer(numbers) }),
  );
}

/** @param {Entry} entry */
function entryLink({ number }) {
  return link(pathInRole('entry', { number }), t('entry.numbered', { number }));
}

/** @param {Status} status */
function entryTable({ entries, progress, aside }) {
  /** @param {Entry} entry */
  const stateOf = ({ number }) => {
    if (number > progress.handled) {
      return t('link.waiting');
    }
    return t(aside.some(({ entry }) => entry.number === number) ? 'link.aside' : 'link.delivered');
  };
  /** @type {Column<Entry>[]} */
  const columns = [
    { title: t('entry.title'), value: ({ number }) => number, show: entryLink },
    { title: t('column.kind'), value: ({ kind }) => t(`kind.${kind}`) },
    { title: t('column.party'), value: ({ counterpartyName }) => counterpartyName },
    { title: t('column.date'), value: ({ date }) => date, show: ({ date }) => formatDay(date) },
    moneyColumn(t('column.amount'), ({ cents }) => cents),
    { title: t('column.state'), value: stateOf },
  ];
  return dataTable({ name: t('entries.title'), columns, rows: entries, empty: t('entries.none'), pageSize: 10 });
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawEntry(parameters) {
  /** @type {Entry} */
  const entry = await read('ShowBookEntry', { number: Number(parameters.number) });
  const { number, kind, counterpartyName, reference, date, key } = entry;
  /** @type {Column<Line>[]} */
  const columns = [
    { title: t('line.year'), value: ({ year }) => String(year) },
    { title: t('line.purpose'), value: ({ purpose }) => t(`purpose.${purpose}`) },
    {
      title: t('line.codes'),
      value: (line) => [line.account, line.costCentre, line.reference].filter(Boolean).join(' · '),
    },
    { ...moneyColumn(t('line.debit'), ({ debit }) => debit), show: ({ debit }) => moneyUnlessZero(debit) },
    { ...moneyColumn(t('line.credit'), ({ credit }) => credit), show: ({ credit }) => moneyUnlessZero(credit) },
  ];
  const name = t('entry.numbered', { number });
  return [
    card(
      name,
      facts(
        [t('column.kind'), t(`kind.${kind}`)],
        [t('column.party'), counterpartyName],
        [t('column.reference'), reference],
        [t('column.date'), formatDay(date)],
        [t('entry.key'), key],
      ),
    ),
    card(
      t('entry.lines'),
      dataTable({ name: t('entry.lines'), columns, rows: entry.lines, exportAs: name }),
      disclosure(
        t('entry.lost'),
        el('p', t('entry.lostExplained')),
        buttons({ label: t('aside.offer'), run: () => offer([number]) }),
      ),
    ),
  ];
}
