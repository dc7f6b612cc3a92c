// The audit journal of actions and dossier access. Filters are in the URL, so a view can be shared.
import { card, disclosure, el, fill, link, session } from '../../../parts.js';
import { pathInRole } from '../address.js';
import { explain } from '../errors.js';
import { startOfDay } from '../formats.js';
import { inputField, readForm, selectField } from '../forms.js';
import { wordsFor } from '../language.js';
import { read } from '../operations.js';
import { aboutKit } from '../requests.js';
import { redraw } from '../router.js';
import { dataTable, timeColumn } from '../tables.js';
import { linkButton, row } from '../widgets.js';
import { nameOf, shortId, versionChange } from './parts.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { Staff } from '../orders.js' */
/** @import { Column } from '../tables.js' */

/** @typedef {{id: string, version: number}} Touch version 0 means that the dossier was only read */

/**
 * As `KitOperations.EntryView`.
 * @typedef {object} Entry
 * @property {string} at
 * @property {string} key
 * @property {Staff} [staff]
 * @property {string} operation
 * @property {boolean} isWrite
 * @property {string} transaction
 * @property {string} [order]
 * @property {number} dossierCount
 * @property {Touch[]} dossiers
 */

/** The server's page size. */
const PAGE_SIZE = 50;

/** Longer lists of dossiers are collapsed. */
const MAX_UNFOLDED = 3;

/** @type {Column<Entry>[]} */
const COLUMNS = [
  timeColumn(t('common.when'), ({ at }) => at),
  { title: t('journal.who'), value: ({ staff, key }) => nameOf(staff ?? { name: '', person: key }) },
  { title: t('common.what'), value: ({ operation }) => operationText(operation), show: deed },
  {
    title: t('journal.files'),
    show: touchedDossiers,
    exported: ({ dossiers }) => dossiers.map(({ id, version }) => `${id}/${version}`).join(' '),
  },
];

/**
 * @param {Record<string, string>} parameters `person`, `dossier`, `operation`, the days `from` and `until`, and `before`
 * @returns {Promise<Child>}
 */
export async function drawJournal({ before, ...filters }) {
  const { person, dossier, operation, from, until } = filters;
  const period = { from: from && startOfDay(from), until: until && startOfDay(until, 1) };
  /** @type {{entries: Entry[], next?: number}} */
  const { entries, next } = await read('ListJournal', { person, dossier, operation, ...period, before });
  const name = t('journal.title');
  const table = { name, columns: COLUMNS, rows: entries, pageSize: PAGE_SIZE, empty: t('journal.empty') };
  return [
    el('p', dossier ? t('journal.oneFile') : t('journal.intro')),
    await filterForm(filters, entries),
    card(
      null,
      el('div.journal', dataTable({ ...table, exportAs: name })),
      next ? row(linkButton(pathInRole('journal', { ...filters, before: next }), t('common.older'))) : null,
    ),
  ];
}

/** @param {string} operation */
function operationText(operation) {
  return wordsFor('operation', operation) ?? operation;
}

/**
 * @param {Record<string, string>} filters
 * @param {Entry[]} entries their people and operations are offered
 */
async function filterForm(filters, entries) {
  const { writes } = await aboutKit(session.client);
  const chosen = filters.person ? [{ person: filters.person, name: '' }] : [];
  const people = [...chosen, ...entries.flatMap(({ staff }) => staff ?? [])].map((staff) => [
    staff.person,
    nameOf(staff),
  ]);
  const worded = writes.filter((name) => wordsFor('operation', name));
  const operations = [...worded, ...entries.map(({ operation }) => operation), filters.operation]
    .filter(Boolean)
    .map((name) => [name, operationText(name)])
    .sort(([, first], [, second]) => first.localeCompare(second));
  const element = el(
    'form.row.filter',
    selectField(
      t('journal.who'),
      'person',
      { '': t('journal.everybody'), ...Object.fromEntries(people) },
      filters.person,
    ),
    selectField(
      t('common.what'),
      'operation',
      { '': t('journal.everything'), ...Object.fromEntries(operations) },
      filters.operation,
    ),
    inputField(t('journal.from'), 'from', { type: 'date', required: false, value: filters.from }),
    inputField(t('journal.until'), 'until', { type: 'date', required: false, value: filters.until }),
    el('button.primary', t('journal.filter')),
    Object.keys(filters).length > 0 && linkButton(pathInRole('journal'), t('journal.clear')),
  );
  element.onsubmit = (event) => {
    event.preventDefault();
    redraw(null, pathInRole('journal', { ...filters, ...readForm(element).values }));
  };
  return element;
}

/** @param {Entry} entry */
function deed({ operation, order, isWrite, transaction }) {
  const text = operationText(operation);
  return [
    order ? link(pathInRole('order', { id: order }), text) : text,
    el(
      'small',
      isWrite ? t('journal.signed') : t('journal.seen'),
      ' · ',
      el('a', { href: `../#/transactions/${transaction}` }, t('journal.onLedger')),
    ),
  ];
}

/** @param {Entry} entry */
function touchedDossiers({ dossiers, dossierCount }) {
  const unlisted = dossierCount - dossiers.length;
  const items = [dossiers.map(touchedDossier), unlisted > 0 && el('small', t('journal.more', { count: unlisted }))];
  const content =
    dossiers.length > MAX_UNFOLDED ? disclosure(t('journal.fileCount', { count: dossierCount }), items) : items;
  return dossierCount === 0 ? '–' : content;
}

/**
 * A filed version may not have taken effect: its order may be pending or rejected.
 * @param {import('./parts.js').VersionChange} change
 */
function changeWithStage(change) {
  return [versionChange(change), el('p.soft', t(`stage.${change.stage}`))];
}

/**
 * Loads a change lazily, because viewing it counts as access to the dossier.
 * @param {Touch} touch
 */
function touchedDossier({ id, version }) {
  const path = pathInRole('journal', { dossier: id });
  if (version === 0) {
    return el('div', link(path, t('journal.sawFile', { id: shortId(id) })));
  }
  const place = el('div');
  const summary = t('journal.filedVersion', { id: shortId(id), version });
  const details = disclosure(summary, place, link(path, t('journal.aboutFile')));
  const load = async () =>
    fill(place, await read('ShowChange', { dossier: id, version }).then(changeWithStage, explain));
  details.addEventListener('toggle', load, { once: true });
  return details;
}
