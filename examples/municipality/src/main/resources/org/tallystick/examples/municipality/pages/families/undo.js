// Earlier list uploads, and how to undo one.
/** @import { Child } from '../../parts.js' */
/** @import { Summary } from '../kit/orders.js' */
import {
  card,
  confirmation,
  dataTable,
  el,
  form,
  formatMoment,
  formatMoney,
  formatNumber,
  keyFigures,
  lines,
  link,
  note,
  pathTo,
  read,
  redraw,
  spread,
  waitsForColleague,
} from '../kit/kit.js';
import { stateBadge } from '../kit/oversight/parts.js';
import { writeWithRetries } from '../lists/upload.js';
import { t } from './texts.js';

/** @typedef {'SPENT' | 'RAISED' | 'CHANGED' | 'ENDED'} Hindrance */
/** @typedef {{clientNumber: string, name: string, hindrance: Hindrance, cents: number}} Remnant */

const KINDS = ['import-list', 'import-list-with-accounts'];
const MAX_LISTED = 20;

/** @returns {Promise<Child>} the latest lists, each with a link to its order */
export async function earlierLists() {
  /** @type {{orders: Summary[]}[]} */
  const pages = await Promise.all(KINDS.map((kind) => read('ListOrders', { kind })));
  /** @param {Summary} order */
  const timeOf = ({ preparer }) => Date.parse(preparer?.at ?? '');
  const orders = pages.flatMap((page) => page.orders).sort((first, second) => timeOf(second) - timeOf(first));
  return orders.length > 0 && card(t('undo.earlier'), lines(orders.slice(0, MAX_LISTED).map(listLine)));
}

/** @param {Summary} summary */
function listLine(summary) {
  const { order: id, preparer, state, done } = summary;
  const canUndo = done > 0 && state !== 'APPROVED';
  return spread(
    [
      link(pathTo('office/order', { id }), formatMoment(preparer?.at ?? '')),
      ' ',
      stateBadge(summary),
      el('small', preparer?.staff.name),
    ],
    canUndo && link(pathTo('office/undo-list', { id }), t('undo.link')),
  );
}

/**
 * @param {Record<string, string>} parameters `id` is the list's order
 * @returns {Promise<Child>}
 */
export async function drawUndo({ id: order }) {
  /** @type {{rights: number, cents: number, families: number, remnants: Remnant[]}} */
  const { rights, cents, families, remnants } = await writeWithRetries('PreviewUndo', { order });
  const run = async () => {
    await writeWithRetries('UndoList', { order });
    await redraw(waitsForColleague(), 'office/list');
  };
  return card(
    null,
    el('p', t('undo.explained')),
    keyFigures(
      [t('undo.rights'), formatNumber(rights)],
      [t('undo.cents'), formatMoney(cents)],
      [t('undo.families'), formatNumber(families)],
    ),
    remnants.length > 0 && [el('h2', t('undo.remnants')), remnantsTable(remnants)],
    rights + families > 0
      ? form(confirmation(t('undo.confirm')), { label: t('undo.ask'), run })
      : note('warn', t('undo.nothing')),
  );
}

/** @param {Remnant[]} remnants */
function remnantsTable(remnants) {
  return dataTable({
    name: t('undo.remnants'),
    exportAs: t('undo.remnants'),
    rows: remnants,
    columns: [
      { title: t('common.clientNumber'), value: ({ clientNumber }) => clientNumber || '–' },
      { title: t('common.name'), value: ({ name }) => name || t('undo.unknown') },
      { title: t('preview.why'), value: ({ hindrance, cents }) => t(`hindrance.${hindrance}`, { cents }) },
    ],
  });
}
