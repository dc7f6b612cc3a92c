// The columns of a table or event, flattened in the same way as in the projection.
import { contentType, fieldsOf, inRecord, quantityField, title } from './labels.js';
import { t } from './texts.js';

/** @import { Schema, ValueType } from '../../tallystick.js' */

/**
 * @typedef {object} Column
 * @property {string} path into a row, such as `value.terms.until`
 * @property {ValueType} type
 * @property {string} name for people
 * @property {string} [within] the name of the record's field that has it
 * @property {{path: string, record: string}[]} [variants] the records that a row must have for this type to apply
 * @property {Column[]} [alternatives] the field in each record that declares it
 */

/**
 * Splits a column into one column per simple field.
 * @param {Schema} schema
 * @param {Column} column
 * @returns {Column[]}
 */
function flatten(schema, column) {
  const { path, type, variants = [] } = column;
  switch (type.type) {
    case 'nothing':
      return [];
    case 'optional':
      return flatten(schema, { ...column, type: contentType(type) });
    case 'named':
      return type.of.flatMap((/** @type {string} */ record) =>
        flatten(schema, { ...column, type: { type: record }, variants: [...variants, { path, record }] }),
      );
    default: {
      const count = quantityField(schema, type.type);
      if (count) {
        return [{ ...column, path: `${path}.${count.name}`, type: count }];
      }
      const within = path.includes('.') ? column.name : undefined;
      const ofFields = fieldsOf(schema, type.type)?.flatMap((field) => {
        const name = title(schema, `${type.type}.${field.name}`);
        return flatten(schema, { path: `${path}.${field.name}`, type: field, name, within, variants });
      });
      return ofFields ?? [column];
    }
  }
}

/**
 * Merges the declarations of one field. The widest number type represents them, so that a filter accepts all values.
 * @param {Column[]} alternatives
 * @returns {Column}
 */
function merge(alternatives) {
  const width = (/** @type {Column} */ { type }) => ['int', 'amount', 'long', 'decimal'].indexOf(type.type);
  return { ...alternatives.reduce((widest, next) => (width(next) >= width(widest) ? next : widest)), alternatives };
}

/**
 * @param {Schema} schema
 * @param {string} name of a table or an event
 * @returns {Column[]}
 */
export function columnsOf(schema, name) {
  const table = schema.tables.find((candidate) => candidate.name === name);
  const first = table
    ? { path: 'key', type: table.key, name: t('common.id') }
    : { path: 'time', type: { type: 'instant' }, name: t('common.time') };
  const second = { path: 'value', type: table?.value ?? { type: name }, name: t('common.value') };
  const columns = [...flatten(schema, first), ...flatten(schema, second)];
  // Variants share fields of the same name.
  const paths = new Set(columns.map(({ path }) => path));
  const all = [...paths].map((path) => merge(columns.filter((column) => column.path === path)));
  return all.map((column) => {
    const isAmbiguous = column.within && all.some((other) => other !== column && other.name === column.name);
    return isAmbiguous ? { ...column, name: `${column.within}: ${column.name.toLowerCase()}` } : column;
  });
}

/**
 * @param {any} row
 * @param {Column} column
 * @returns {unknown}
 */
export function cellOf(row, { path }) {
  return path.split('.').reduce((value, step) => value?.[step], row);
}

/**
 * A column's type in the given row's record, with its unit resolved.
 * @param {any} row
 * @param {Column} column
 */
export function typeIn(row, column) {
  const declared = column.alternatives?.find(({ variants = [] }) =>
    variants.every(({ path, record }) => cellOf(row, { ...column, path: `${path}._type` }) === record),
  );
  return inRecord((declared ?? column).type, cellOf(row, { ...column, path: column.path.replace(/\.\w+$/, '') }));
}
