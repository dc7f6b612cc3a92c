// The history of one key of a table: each change with its transaction, sender and time, newest first.
import { tableOf } from '../../client/records.js';
import { actionButton, live, output } from '../actions.js';
import { cellOf, columnsOf, typeIn } from '../columns.js';
import { control } from '../controls.js';
import { badge, card, disclosure, el, facts, link, note, table } from '../elements.js';
import { blockLink, time } from '../formats.js';
import { title, withAssetOf } from '../labels.js';
import { lookUpAssetsIn, session } from '../session.js';
import { findText, phrase, t } from '../texts.js';
import { accountLinks, detailsLink, show } from '../values.js';

/** @import { KeyChange, KeyHistory, Schema } from '../../../tallystick.js' */
/** @import { Column } from '../columns.js' */
/** @import { AddressParameters, Screen } from '../router.js' */

const PAGE_SIZE = 20;

/**
 * The path of a page of a key's history.
 * @param {string} contract
 * @param {string} name of the table
 * @param {unknown} [key] without one, the screen asks for it
 * @param {string} [after]
 */
export function historyPath(contract, name, key, after, partial = false) {
  const query = new URLSearchParams({
    ...(key !== undefined && { key: JSON.stringify(key) }),
    ...(after && { after }),
    ...(partial && { partial: 'true' }),
  });
  return `contracts/${contract}/${name}/history?${query}`.replace(/\?$/, '');
}

/**
 * @param {string | undefined} text
 * @returns {unknown} a key that was typed without quotes stays text
 */
function parseKey(text) {
  try {
    return text === undefined ? undefined : JSON.parse(text);
  } catch {
    return text;
  }
}

/**
 * @param {Schema} schema
 * @param {string} name
 */
function keyForm(schema, name) {
  const key = control(schema, { ...tableOf(schema, name).key, published: false }, t('history.key'));
  const result = output();
  const showButton = actionButton(t('history.show'), result, async () => {
    location.hash = `#/${historyPath(schema.contract, name, key.read())}`;
  });
  return [el('form', key.node, showButton), result];
}

/**
 * One column per field. Values of several kinds share one column, which also names the kind.
 * @param {Schema} schema
 * @param {string} name
 * @returns {Column[]}
 */
function valueColumns(schema, name) {
  const { value: type } = tableOf(schema, name);
  const ofFields = columnsOf(schema, name).filter(({ path }) => path.startsWith('value.'));
  const hasKinds = type.type === 'named' && type.of.length > 1;
  return hasKinds || ofFields.length === 0 ? [{ path: 'value', type, name: t('common.value') }] : ofFields;
}

/**
 * The value of a change. Fields that differ from the change before are bold.
 * @param {Schema} schema
 * @param {Column[]} columns
 * @param {KeyChange} change
 * @param {KeyChange | undefined} before
 * @param {unknown} key
 */
function valueCells(schema, columns, change, before, key) {
  return columns.map((column, index) => {
    if (change.removed) {
      return index === 0 && badge('warn', t('history.removed'));
    }
    const value = cellOf(change, column);
    const type = column.path === 'value' ? column.type : typeIn(change, column);
    const shown = show(schema, withAssetOf(schema, type, key), value);
    const hasChanged = before && !before.removed && JSON.stringify(value) !== JSON.stringify(cellOf(before, column));
    return hasChanged && columns.length > 1 ? el('strong', shown) : shown;
  });
}

/**
 * @param {Schema} schema
 * @param {string} name
 * @param {KeyChange[]} changes
 * @param {unknown} key
 */
function changesTable(schema, name, changes, key) {
  const columns = valueColumns(schema, name);
  const rows = changes.map((change, index) => [
    time(change.time),
    change.sender ? accountLinks([change.sender]) : el('span.soft', findText(`history.${change.origin}`)),
    ...valueCells(schema, columns, change, changes[index + 1], key),
    change.transaction ? detailsLink(change.transaction) : [`${t('common.block')} `, blockLink(change.height)],
  ]);
  const headings = [t('common.time'), t('history.by'), ...columns.map((column) => column.name)];
  return table(t('history.title'), [...headings, t('common.transaction')], rows);
}

/**
 * What follows the changes: a link to older ones, or why there are none.
 * @param {KeyHistory} page
 * @param {(after: string) => string} pathAfter
 * @param {boolean} isFirstPage
 */
function ending({ changes, next, truncated, recordedFrom }, pathAfter, isFirstPage) {
  if (next) {
    return el('p', link(pathAfter(next), t('history.older')));
  }
  if (truncated) {
    return recordedFrom !== '0' && note('warn', phrase('history.truncated', { block: blockLink(recordedFrom) }));
  }
  return el('p.soft', t(isFirstPage && changes.length === 0 ? 'history.none' : 'history.complete'));
}

/**
 * @param {string} contract
 * @param {string} name
 * @param {unknown} key
 * @param {string | undefined} after
 * @param {boolean} partial whether the reader has asked for a history with gaps
 */
async function currentPage(contract, name, key, after, partial) {
  const options = { after, limit: PAGE_SIZE, partial };
  const page = await session.client.history(contract, name, key, options).catch((error) => {
    if (error.reason !== 'PRUNED') {
      throw error;
    }
  });
  if (!page) {
    return [
      note('warn', t('history.incomplete')),
      el('p', link(historyPath(contract, name, key, after, true), t('history.showPartial'))),
    ];
  }
  const schema = await session.client.schema(contract);
  await lookUpAssetsIn([key, page.changes]);
  return [
    key !== undefined && facts([t('history.key'), show(schema, tableOf(schema, name).key, key)]),
    after && el('p', link(historyPath(contract, name, key, undefined, partial), t('history.newest'))),
    ...page.gaps.map((gap) => note('warn', phrase('history.gap', gap))),
    page.changes.length > 0 && changesTable(schema, name, page.changes, key),
    ending(page, (next) => historyPath(contract, name, key, next, partial), !after),
  ];
}

/**
 * @param {AddressParameters} parameters `key` as JSON, `after` and `partial`
 * @param {string} contract
 * @param {string} name of a table
 * @returns {Promise<Screen>}
 */
export async function historyScreen(parameters, contract, name) {
  const schema = await session.client.schema(contract);
  const isSingleValue = tableOf(schema, name).key.type === 'nothing';
  const key = isSingleValue ? undefined : parseKey(parameters.key);
  const partial = parameters.partial === 'true';
  const changes =
    (isSingleValue || key !== undefined) &&
    (await live(() => currentPage(contract, name, key, parameters.after, partial)));
  const form = !isSingleValue && keyForm(schema, name);
  return {
    title: `${t('history.title')}: ${title(schema, name)}`,
    content: [
      el('p', `${t('common.contract')}: `, link(`contracts/${contract}`, contract)),
      changes ? card(null, changes, form && disclosure(t('history.otherKey'), form)) : card(null, form),
    ],
  };
}
