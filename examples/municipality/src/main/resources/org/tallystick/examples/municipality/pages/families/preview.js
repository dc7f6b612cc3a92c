// Import preview: totals, the old and new values of each change, and the reason for each skipped line.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme } from '../common/town.js' */
import {
  badge,
  card,
  confirmation,
  dataTable,
  disclosure,
  el,
  form,
  formatDay,
  formatNumber,
  isWaitingOrder,
  keyFigures,
  note,
  pathTo,
  redraw,
  waitsForColleague,
} from '../kit/kit.js';
import { writeWithRetries } from '../lists/upload.js';
import { titleOf } from './parts.js';
import { t } from './texts.js';

/** @typedef {{line: number, clientNumber: string, name: string}} AboutLine */
/** @typedef {'NEW_FAMILY' | 'NEW_MEMBER' | 'NAME' | 'BORN' | 'ADDRESS' | 'IBAN' | 'INCOME'} Aspect */
/** @typedef {AboutLine & {aspect: Aspect, before: string, after: string}} Change */
/** @typedef {AboutLine & {finding: 'BAD_BSN', detail: string, isLeftOut: boolean}} Remark or any other `Finding` */

/**
 * Mirrors `ListOperations.ListPreview`.
 * @typedef {object} Preview
 * @property {number} newFamilies
 * @property {number} changedFamilies
 * @property {number} postponed
 * @property {number} alreadyIssued
 * @property {{scheme: {name: string}, grants: number, cents: number, room: number}[]} totals
 * @property {Change[]} changes
 * @property {Remark[]} remarks
 */

/** @type {import('../kit/kit.js').Column<AboutLine>[]} */
const LINE_COLUMNS = [
  { title: t('preview.line'), value: ({ line }) => line },
  { title: t('common.clientNumber'), value: ({ clientNumber }) => clientNumber },
  { title: t('common.name'), value: ({ name }) => name },
];

/**
 * @param {Preview} preview
 * @param {object} upload
 * @param {ListedScheme[]} schemes
 * @returns {Child}
 */
export function previewCard(preview, upload, schemes) {
  const { newFamilies, changedFamilies, postponed, alreadyIssued, totals, changes, remarks } = preview;
  const leftOut = new Set(remarks.filter(({ isLeftOut }) => isLeftOut).map(({ line }) => line));
  const accounts = changes.filter(({ aspect }) => aspect === 'IBAN');
  const additions = changes.filter(({ aspect }) => aspect.startsWith('NEW_'));
  const edits = changes.filter(({ aspect }) => !aspect.startsWith('NEW_'));
  const hasNews = newFamilies + changedFamilies > 0;
  const fits = totals.every(({ cents, room }) => cents <= room);
  return card(
    t('preview.title'),
    keyFigures(
      [t('preview.newFamilies'), formatNumber(newFamilies)],
      [t('preview.changedFamilies'), formatNumber(changedFamilies)],
      [t('preview.alreadyIssued'), formatNumber(alreadyIssued)],
      [t('preview.leftOut'), formatNumber(leftOut.size)],
    ),
    totals.map((total) => totalLine(total, schemes)),
    totals.length === 0 && note('warn', t('preview.noScheme')),
    postponed > 0 && note('warn', t('preview.postponed', { count: postponed })),
    accounts.length > 0 && note('bad', el('b', t('preview.accounts', { count: accounts.length }))),
    remarks.length > 0 && [el('h3', t('preview.remarks')), remarksTable(remarks)],
    edits.length > 0 && [el('h3', t('preview.changes')), changesTable(t('preview.changes'), edits)],
    additions.length > 0 && disclosure(t('preview.additions'), changesTable(t('preview.additions'), additions)),
    hasNews ? fits && askForm(upload, accounts.length > 0) : note('good', t('preview.noNews')),
  );
}

/**
 * @param {Preview['totals'][number]} total
 * @param {ListedScheme[]} schemes
 */
function totalLine({ scheme, grants, cents, room }, schemes) {
  const title = titleOf(schemes, scheme);
  return [
    el('p', el('b', title), ': ', t('preview.total', { count: grants, cents })),
    cents > room && note('bad', t('reason.BudgetTooSmall', { title, room })),
  ];
}

/** @param {Remark[]} remarks */
function remarksTable(remarks) {
  /** @param {Remark} remark */
  const result = ({ isLeftOut }) => (isLeftOut ? t('preview.isLeftOut') : t('preview.isNotice'));
  return dataTable({
    name: t('preview.remarks'),
    exportAs: t('preview.remarks'),
    rows: remarks,
    columns: [
      ...LINE_COLUMNS,
      { title: t('preview.why'), value: ({ finding, detail }) => t(`finding.${finding}`, { detail }) },
      { title: t('preview.result'), value: result, show: (row) => badge(row.isLeftOut ? 'bad' : 'warn', result(row)) },
    ],
  });
}

/**
 * @param {Change} change
 * @param {string} value its before or after
 */
function shown({ aspect }, value) {
  if (aspect === 'IBAN') {
    return value.replace(/(.{4})(?=.)/g, '$1 ');
  }
  return value && ['BORN', 'NEW_MEMBER'].includes(aspect) ? formatDay(value) : value;
}

/**
 * @param {string} name
 * @param {Change[]} changes
 */
function changesTable(name, changes) {
  return dataTable({
    name,
    exportAs: name,
    rows: changes,
    columns: [
      ...LINE_COLUMNS,
      { title: t('preview.what'), value: ({ aspect }) => t(`aspect.${aspect}`) },
      { title: t('preview.before'), value: (change) => shown(change, change.before) || '–' },
      { title: t('preview.after'), value: (change) => shown(change, change.after) },
    ],
  });
}

/**
 * @param {object} upload
 * @param {boolean} changesAccounts
 */
function askForm(upload, changesAccounts) {
  const run = async () => {
    const draft = await writeWithRetries('ImportList', { upload });
    await redraw(isWaitingOrder(draft) && waitsForColleague(), pathTo('office/order', { id: draft.draftOrder }));
  };
  return form([changesAccounts && confirmation(t('preview.confirmAccounts')), el('p.soft', t('preview.takesTime'))], {
    label: t('preview.ask'),
    run,
  });
}
