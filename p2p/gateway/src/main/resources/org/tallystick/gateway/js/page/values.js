// Shows the values, calls and events of any contract, by its schema and its labels.
import { stepEvent } from '../client/orders.js';
import { safeText } from '../../tallystick.js';
import { language } from '../../words.js';
import { badge, commas, el, facts, lines, link, short } from './elements.js';
import { date, decimalNumber, lengthOfTime, month, quantity, time } from './formats.js';
import { DUTCH_NAMES } from './nl-names.js';
import { session, shownSchema } from './session.js';
import { fillIn, findText, phrase, t } from './texts.js';

/** @import { ContractRecord, Field, Receipt, Schema, ValueType } from '../../tallystick.js' */
/** @import { Child } from './elements.js' */

/** @typedef {{whole?: boolean}} ShowOptions `whole` shortens no id; use it where a decision depends on the value */
/** @typedef {Schema | null | undefined} OptionalSchema built-in types need none */

export const ABSENT = '–';

const MAX_FIELDS_IN_A_SENTENCE = 4;
const MAX_EVENTS_IN_A_STORY = 4;
const MAX_CALLS_IN_A_STORY = 4;

/**
 * An account by its name if it has one, and else by its id.
 * @param {string} id
 * @param {ShowOptions} [options]
 */
export function accountLink(id, { whole } = {}) {
  const unnamed = whole ? el('code', id) : short(id);
  const name = session.names.has(id) ? el('bdi', session.names.get(id)) : unnamed;
  return link(`accounts/${id}`, id === session.key?.account ? phrase('value.ownAccount', { name }) : name);
}

/** @param {string[]} ids */
export function accountLinks(ids) {
  return commas(ids.map((id) => accountLink(id)));
}

/**
 * @param {OptionalSchema} schema
 * @param {string} path such as `Record` or `Record.field`
 * @returns {string | undefined}
 */
function label(schema, path) {
  return schema?.labels[language]?.[path] ?? schema?.labels.en?.[path];
}

/**
 * A record, field or table for people: its label, or else its name in separate words.
 * @param {OptionalSchema} schema
 * @param {string} path a name, `Record.field` or `Enum.NAME`
 * @returns {string}
 */
export function title(schema, path) {
  const isMember = path.includes('.'); // the label of a whole record is a sentence, not a title
  const own = isMember && label(schema, path);
  if (own) {
    return own;
  }
  const name = path.slice(path.lastIndexOf('.') + 1);
  const translated = language === 'nl' ? DUTCH_NAMES.get(name) : undefined;
  const words = translated ?? name.replace(/([a-z\d])([A-Z])|_/g, '$1 $2').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

/**
 * The type of what an `optional` or a `list` holds. Unit and publicity are declared on the container.
 * @param {ValueType} type
 * @returns {ValueType}
 */
export function contentType({ of, unit, published }) {
  return { unit, published, ...of };
}

/**
 * @param {OptionalSchema} schema
 * @param {string} name
 * @returns {Field[] | undefined} undefined unless the name is that of a record
 */
export function fieldsOf(schema, name) {
  const definition = schema?.types[name];
  return typeof definition?.[0] === 'string' ? undefined : /** @type {Field[] | undefined} */ (definition);
}

/**
 * A text from the ledger. More than a plain word is marked, so that it cannot pass for the sentence around it.
 * @param {string} text
 */
function showText(text) {
  const isPlainWord = /^[\w./-]*$/.test(text);
  return el(isPlainWord ? 'bdi' : 'bdi.written', text.split('\n').map(safeText).join('\n'));
}

/**
 * Hexadecimal text, with its name if it is the id of an asset.
 * @param {string} hex
 * @param {ShowOptions} options
 */
function showHex(hex, { whole }) {
  const name = session.assets.get(hex);
  const asset = name ? link(`contracts/token/assets?where=key:eq:${hex}`, name) : null;
  return whole ? [asset && [asset, ' '], el('code', hex)] : (asset ?? short(hex));
}

/**
 * A value of an enum or a record of the schema.
 * @param {OptionalSchema} schema
 * @param {string} name of the type
 * @param {any} value
 * @param {ShowOptions} options
 * @returns {Child}
 */
function showDeclared(schema, name, value, options) {
  if (typeof value === 'string') {
    return title(schema, `${name}.${value}`);
  }
  if (name.startsWith('Attachment<')) {
    return phrase('value.attachment', { kind: el('bdi', title(schema, name.slice('Attachment<'.length, -1))) });
  }
  const pairs = fieldsOf(schema, name)?.map((field) => [
    title(schema, `${name}.${field.name}`),
    show(schema, field, value[field.name], options),
  ]);
  return pairs ? facts(...pairs) : el('code', JSON.stringify(value));
}

/**
 * Any value, by its type.
 * @param {OptionalSchema} schema
 * @param {ValueType & {name?: string}} type
 * @param {any} value in its JSON form
 * @param {ShowOptions} [options]
 * @returns {Child}
 */
export function show(schema, type, value, options = {}) {
  const isScopeOfRole = schema?.contract === 'access' && type.name === 'scope';
  if (isScopeOfRole && value === '') {
    return t('common.everywhere');
  }
  const isInherited = typeof value === 'function'; // as an absent field named `valueOf` is
  if (value == null || value.length === 0 || isInherited) {
    return ABSENT;
  }
  switch (type.type) {
    case 'optional':
      return show(schema, contentType(type), value, options);
    case 'named':
      return [type.of.length > 1 && title(schema, value._type), show(schema, { type: value._type }, value, options)];
    case 'account':
      return accountLink(value, options);
    case 'instant':
      return time(value);
    case 'date':
      return date(value);
    case 'month':
      return month(value);
    case 'duration':
      return lengthOfTime(value);
    case 'decimal':
      return decimalNumber(type, value);
    case 'boolean':
      return t(value ? 'common.yes' : 'common.no');
    case 'text':
      return showText(String(value));
    case 'long':
    case 'int':
    case 'amount':
      return quantity(type, value);
    case 'hash':
    case 'key':
    case 'signature':
    case 'bytes':
      return showHex(value, options);
    case 'list': {
      const items = value.map((/** @type {unknown} */ item) => show(schema, contentType(type), item, options));
      return typeof value[0] === 'object' ? lines(items) : commas(items);
    }
    default:
      return showDeclared(schema, type.type, value, options);
  }
}

/**
 * All fields of a call, event or reason.
 * @param {ContractRecord} record
 * @returns {Child}
 */
export function fields({ contract, name, value, encoded }) {
  return show(shownSchema(contract), { type: value ? name : 'bytes' }, value ?? encoded, { whole: true });
}

/**
 * Follows a path such as `terms.until` into a record.
 * @param {ContractRecord} record
 * @param {string} path
 * @returns {{type: ValueType | undefined, value: any}} without a type if the record has no such field
 */
function fieldAt(record, path) {
  const schema = shownSchema(record.contract);
  /** @type {ValueType | undefined} */
  let type = { type: record.name };
  let { value } = record;
  for (const step of path.split('.')) {
    /** @type {string} */
    const recordName = value?._type ?? type?.type;
    type = fieldsOf(schema, recordName)?.find((field) => field.name === step);
    value = value?.[step];
  }
  return { type, value };
}

/**
 * A call, event or reason in the words of its label; without one, its name and its first simple fields.
 * @param {ContractRecord} record
 * @param {ShowOptions & {sender?: string}} [options] a label may name the `sender`
 * @returns {Child}
 */
export function sentence(record, { sender, whole } = {}) {
  const { contract, name, value } = record;
  const schema = shownSchema(contract);
  /** @param {string} path */
  const showField = (path) => {
    const field = fieldAt(record, path);
    if (field.type) {
      return show(schema, field.type, field.value, { whole });
    }
    return path === 'sender' && sender ? accountLink(sender, { whole }) : `{${path}}`;
  };
  const template = value && label(schema, name);
  if (template) {
    return fillIn(template, showField);
  }
  const fieldNames = schema && value ? Object.keys(value) : [];
  const clauses = fieldNames
    .filter((field) => typeof value[field] !== 'object')
    .slice(0, MAX_FIELDS_IN_A_SENTENCE)
    .map((field) => [`, ${title(schema, `${name}.${field}`).toLowerCase()} `, showField(field)]);
  return [title(schema, name || contract), clauses, '.'];
}

/**
 * @param {string} tone
 * @param {string} status of a transaction
 */
export function statusBadge(tone, status) {
  return badge(tone, findText(`status.${status}`) ?? status);
}

/**
 * A call in words, followed by the first calls that it makes.
 * @param {ContractRecord} call
 * @param {Receipt['parts']} parts
 * @returns {Child}
 */
function request(call, parts = []) {
  const first = parts.slice(0, MAX_CALLS_IN_A_STORY).map((part, place) => [` (${place + 1}) `, sentence(part.call)]);
  return [sentence(call), first, parts.length > MAX_CALLS_IN_A_STORY && ' …'];
}

/**
 * What a transaction did: its labelled events, or else its call.
 * @param {string} status
 * @param {Pick<Receipt, 'sender' | 'call' | 'events' | 'revert' | 'parts' | 'revertedPart'>} receipt
 * @returns {Child}
 */
export function story(status, { sender, call, events, revert, parts, revertedPart }) {
  const labelled = events.filter((event) => label(shownSchema(event.contract), event.name));
  if (labelled.length === 0) {
    const place = revertedPart !== undefined && [phrase('value.inCall', { number: revertedPart + 1 }), ' '];
    const reason = revert && [place, sentence(revert)];
    const failure = status !== 'SUCCEEDED' && [' ', statusBadge('bad', status), ' ', reason];
    return [phrase('value.asked', { sender: accountLink(sender), call: request(call, parts) }), failure];
  }
  const sentences = labelled.slice(0, MAX_EVENTS_IN_A_STORY).map((event) => {
    const isOfProposal = call.contract === 'governance' && event.contract !== call.contract;
    const office = stepEvent('StepDone', events)?.value?.office;
    const caller = isOfProposal ? session.governorsAccount : (office ?? sender);
    const isDue = call.contract === 'batch' && call.name === 'RunDue'; // its signer is not the sender of what it runs
    return [sentence(event, { sender: isDue ? session.keeperAccount : caller }), ' '];
  });
  return [sentences, labelled.length > MAX_EVENTS_IN_A_STORY && '…'];
}

/** @param {string} id of a transaction */
export function detailsLink(id) {
  return link(`transactions/${id}`, t('common.details'));
}

/**
 * A list of final transactions, each with what it did.
 * @param {{id: string, status: string, receipt: Receipt}[]} transactions
 */
export function stories(transactions) {
  const items = transactions.map(({ id, status, receipt }) => [
    story(status, receipt),
    el('small', time(receipt.time), ' · ', detailsLink(id)),
  ]);
  return lines(items, t('common.nothingYet'));
}
