// Lists the agreements of the user's party, pending ones first.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/kit.js' */
/** @import { Stand, Turn } from './types.js' */
import {
  badge,
  card,
  dataTable,
  el,
  formatDay,
  link,
  linkButton,
  moneyColumn,
  pathInRole,
  read,
  row,
} from '../kit/kit.js';
import { t } from './texts.js';

/**
 * Mirrors `AgreementOperations.ListedAgreement`.
 * @typedef {object} Listed
 * @property {string} id
 * @property {string} [title]
 * @property {boolean} isClient
 * @property {string} other
 * @property {string} lastDay
 * @property {number} maximum
 * @property {Stand} standing
 * @property {Turn} turn
 */

/** @param {Listed} listed */
function titleOf({ title }) {
  return title ?? t('list.untitled');
}

/** @param {Listed} listed */
function stateOf({ standing, turn }) {
  return turn === 'NONE' ? t(`standing.${standing}`) : t(`turn.${turn}`);
}

/** @param {Listed} listed */
function stateBadge(listed) {
  if (listed.turn !== 'NONE') {
    return badge('warn', stateOf(listed));
  }
  return ['SIGNED', 'RUNNING'].includes(listed.standing) ? badge('good', stateOf(listed)) : stateOf(listed);
}

/** @type {Column<Listed>[]} */
const COLUMNS = [
  {
    title: t('agreement.title'),
    value: titleOf,
    show: (listed) => link(pathInRole('agreement', { id: listed.id }), titleOf(listed)),
  },
  {
    title: t('list.other'),
    value: ({ other }) => other,
    show: ({ other, isClient }) => [other, el('small', isClient ? t('text.side.supplier') : t('text.side.client'))],
  },
  { title: t('form.lastDay'), value: ({ lastDay }) => lastDay, show: ({ lastDay }) => formatDay(lastDay) },
  moneyColumn(t('list.maximum'), ({ maximum }) => maximum),
  { title: t('list.state'), value: stateOf, show: stateBadge },
];

/**
 * @param {boolean} mayPropose false for an outside supplier
 * @returns {Promise<Child>}
 */
export async function drawAgreements(mayPropose) {
  /** @type {Listed[]} */
  const rows = await read('ListAgreements');
  const empty = mayPropose ? t('list.empty') : t('list.emptyOutside');
  return [
    mayPropose && row(linkButton(pathInRole('new-agreement'), t('form.new'), { primary: true })),
    card(null, dataTable({ name: t('list.title'), columns: COLUMNS, rows, empty, exportAs: 'agreements' })),
  ];
}
