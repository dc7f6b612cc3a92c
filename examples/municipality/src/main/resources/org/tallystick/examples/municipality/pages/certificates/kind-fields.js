// Derives field names and age fields for a certificate kind. Does not use the DOM.
/** @import { Field, ValueType, Wording } from './parts.js' */
import { refuse } from '../kit/errors.js';

/** Reserved JWT and SD-JWT VC claims, as defined in the contract. */
const RESERVED = ['iss', 'sub', 'aud', 'exp', 'nbf', 'iat', 'jti', 'cnf', 'vct', 'status'];

/**
 * As `RegisterSource`: a field with one of these names takes its value from the population register.
 * @type {Record<string, ValueType>}
 */
export const REGISTER_SOURCES = {
  name: 'TEXT',
  given_names: 'TEXT',
  family_name: 'TEXT',
  born: 'DATE',
  birthplace: 'TEXT',
  address: 'TEXT',
  registered_since: 'DATE',
};

/**
 * @param {string} name of a field
 * @returns {boolean}
 */
export function isFromRegister(name) {
  return Object.hasOwn(REGISTER_SOURCES, name);
}

/** Leaves space for a number within the 32-character name limit. */
const MAX_STEM = 28;

/**
 * Returns an unused machine-readable name for a kind or field.
 * @param {string} label in English
 * @param {string[]} taken
 * @returns {string} such as `date_of_birth`
 */
export function freeName(label, taken) {
  const plain = label.normalize('NFD').replace(/\p{M}/gu, '').toLowerCase();
  const words = (plain.match(/[a-z\d]+/g) ?? ['field']).join('_');
  const stem = (/^\d/.test(words) ? `is_${words}` : words).slice(0, MAX_STEM);
  let name = stem;
  for (let number = 2; taken.includes(name) || RESERVED.includes(name) || isFromRegister(name); number++) {
    name = `${stem}_${number}`;
  }
  return name;
}

/**
 * An age predicate derived from the nearest preceding date field.
 * @param {string} name
 * @param {Wording} label
 * @param {number} years
 * @param {Field[]} above
 * @returns {Field}
 * @throws NoDateAbove
 */
export function ageField(name, label, years, above) {
  const date = above.filter(({ type }) => type === 'DATE').at(-1) ?? refuse('NoDateAbove');
  return { name, label, type: 'YES_NO', identifies: false, age: { field: date.name, years } };
}
