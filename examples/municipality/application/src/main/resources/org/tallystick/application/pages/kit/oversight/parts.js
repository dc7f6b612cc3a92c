// Components shared by the order and journal screens.
import { badge, el } from '../../../parts.js';
import { differenceLines, differenceTable, parsePath } from '../changes.js';
import { wordsFor } from '../language.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { OrderItem } from './items.js' */
/** @import { Staff, Summary } from '../orders.js' */

/**
 * As `KitOperations.VersionChange`.
 * @typedef {object} VersionChange
 * @property {string} dossier
 * @property {number} version
 * @property {'DRAFT' | 'CURRENT' | 'REPLACED' | 'DISCARDED'} stage
 * @property {'SHOWN' | 'PRIVATE' | 'ERASED'} visibility
 * @property {string} [kind]
 * @property {string} [title]
 * @property {boolean} isNew
 * @property {{path: string, before?: unknown, after?: unknown}[]} fields
 */

const SHORT_ID_LENGTH = 8;
const TONES = { DRAFT: 'warn', PREPARED: 'warn', APPROVED: 'good', DONE: 'good', REJECTED: 'bad', EXPIRED: 'bad' };

/** @param {string} id */
export function shortId(id) {
  return id.slice(0, SHORT_ID_LENGTH);
}

/** @param {Staff} staff */
export function nameOf({ name, person }) {
  return name || t('common.unknownPerson', { id: shortId(person) });
}

/** @param {Summary} summary */
export function kindOf({ kind }) {
  return wordsFor('orderKind', kind) ?? kind;
}

/** @param {Summary} summary */
export function stateText({ state, failed }) {
  return state === 'DONE' && failed > 0 ? t('state.partly') : t(`state.${state}`);
}

/** @param {Summary} summary */
export function stateBadge(summary) {
  return badge(summary.failed > 0 ? 'bad' : TONES[summary.state], stateText(summary));
}

/**
 * How a version of a dossier differs from the one before.
 * @param {VersionChange} change the response of `ShowChange`
 * @returns {Child}
 */
export function versionChange({ dossier, visibility, kind, title, isNew, fields }) {
  const heading = el(
    'p',
    el('b', dossierLabel(kind), title ? [': ', el('bdi', title)] : ` ${shortId(dossier)}`),
    ' ',
    changeBadge(isNew),
  );
  if (visibility !== 'SHOWN') {
    return [heading, el('p.soft', t(`change.${visibility}`))];
  }
  return [heading, differenceTable(parsed(fields), kind)];
}

/**
 * The same change as an item of an order's table.
 * @param {VersionChange} change
 * @returns {OrderItem}
 */
export function dossierItem({ visibility, kind, title, isNew, fields }) {
  const category = dossierLabel(kind);
  const content =
    visibility === 'SHOWN' ? differenceLines(parsed(fields), isNew, kind) : el('small', t(`change.${visibility}`));
  return { name: title, category, isDossier: true, what: [title && [category, ' '], changeBadge(isNew), content] };
}

/** @param {string} [kind] */
function dossierLabel(kind) {
  return wordsFor('dossier', kind) ?? kind ?? t('change.file');
}

/** @param {boolean} isNew */
function changeBadge(isNew) {
  return isNew ? badge('good', t('change.new')) : badge('warn', t('change.changed'));
}

/** @param {VersionChange['fields']} fields */
function parsed(fields) {
  return fields.map(({ path, before, after }) => ({ path: parsePath(path), before, after }));
}
