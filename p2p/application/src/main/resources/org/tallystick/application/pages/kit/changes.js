// Before and after: every field in which two versions of a record differ.
import { el, table } from '../../parts.js';
import { safeText } from '../../tallystick.js';
import { t } from './texts.js';

/** @import { Child } from '../../parts.js' */

/**
 * @typedef {object} Difference
 * @property {(string | number)[]} path names of fields, and places in lists from 0
 * @property {any} before a text, number or boolean; undefined if it was absent
 * @property {any} after
 */

/**
 * How fields are shown, by their names. A field that is not named here is still shown, as it is.
 * @typedef {Record<string, {label: string, show?: (value: any) => Child}>} FieldWords
 */

const ABSENT = '–';

/** @param {unknown} value */
function isComposite(value) {
  return typeof value === 'object' && value !== null;
}

/**
 * Compares two JSON values down to their single fields. Lists are compared place by place.
 * @param {any} before undefined or null for a record that is new
 * @param {any} after
 * @param {(string | number)[]} [path] where the values stand
 * @returns {Difference[]}
 */
export function differences(before, after, path = []) {
  const [oldLeaf, newLeaf] = [before, after].map((value) => (isComposite(value) ? undefined : (value ?? undefined)));
  const [oldParts, newParts] = [before, after].map((value) => new Map(isComposite(value) ? Object.entries(value) : []));
  const isList = Array.isArray(before) || Array.isArray(after);
  const inner = [...new Set([...newParts.keys(), ...oldParts.keys()])].flatMap((name) =>
    differences(oldParts.get(name), newParts.get(name), [...path, isList && /^\d+$/.test(name) ? Number(name) : name]),
  );
  return oldLeaf === newLeaf ? inner : [{ path, before: oldLeaf, after: newLeaf }, ...inner];
}

/**
 * @param {FieldWords} words
 * @param {string} name
 */
function wordsFor(words, name) {
  return Object.hasOwn(words, name) ? words[name] : { label: name };
}

/**
 * @param {Difference['path']} path
 * @param {FieldWords} words
 * @returns {string} such as "Child 2 › Name"
 */
export function pathLabel(path, words) {
  const steps = path.map((step) => (typeof step === 'number' ? ` ${step + 1}` : ` › ${wordsFor(words, step).label}`));
  return steps.join('').replace(/^ (› )?/, '');
}

/**
 * Invisible characters are spelled out, so that two values that differ never look the same because of them.
 * @param {string | number | boolean} value
 */
function plainValue(value) {
  if (typeof value === 'boolean') {
    return value ? t('common.yes') : t('common.no');
  }
  return value === '' ? t('changes.emptyText') : el('bdi', safeText(String(value)));
}

/**
 * A table of what differs between two versions.
 * @param {unknown} before undefined or null for a record that is new
 * @param {unknown} after
 * @param {FieldWords} [words]
 * @returns {HTMLElement}
 */
export function beforeAndAfter(before, after, words = {}) {
  const rows = differences(before, after).map((difference) => {
    const field = difference.path.findLast((step) => typeof step === 'string');
    const { show = plainValue } = wordsFor(words, String(field));
    return [
      pathLabel(difference.path, words),
      ...(before == null ? [] : [difference.before === undefined ? ABSENT : el('del', show(difference.before))]),
      difference.after === undefined ? ABSENT : el('ins', show(difference.after)),
    ];
  });
  if (rows.length === 0) {
    return el('p.soft', t('changes.none'));
  }
  const versions = before == null ? [t('changes.new')] : [t('changes.before'), t('changes.after')];
  return el('div.changes', table(t('changes.title'), [t('changes.field'), ...versions], rows));
}
