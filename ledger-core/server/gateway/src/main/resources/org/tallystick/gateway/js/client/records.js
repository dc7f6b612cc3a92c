// Decodes the calls, events, reasons and rows in proofs, using trusted schemas.
import { fromHex, fromUtf8, join, toHex, utf8 } from './bytes.js';
import { check, safeText } from './errors.js';
import { APPROVALS, stepEvent } from './orders.js';
import { decode, decodeCall, decodedBy, encode } from './values.js';

/** @import { EncodedRecord } from './claims.js' */
/** @import { Proof } from './proofs.js' */
/** @import { ContractRecord, Schema } from './values.js' */

/** @typedef {(contract: string) => Promise<Schema | undefined>} SchemaSource gives only schemas that are trusted */

/** The contract whose calls wrap other calls. */
export const BATCH = 'batch';

const MAX_KEY_BYTES = 255;

/** The first byte of a revert's values if they are a message. */
const MESSAGE_MARKER = 'ff';

/**
 * Extracts the schema of some version of a contract from a verified proof. A name never changes its meaning, so any
 * version that defines the name decodes it correctly, or fails if a later version has extended the value.
 * @param {Pick<Proof, 'values'>} proof
 * @param {string} contract
 * @returns {Schema | undefined}
 */
export function provenSchema({ values }, contract) {
  const keyOfAVersion = new RegExp(`^${toHex(utf8('v'))}[0-9a-f]{8}${toHex(utf8(contract))}$`);
  const value = values.find(({ space, key }) => space === '' && keyOfAVersion.test(key))?.value;
  return value ? JSON.parse(fromUtf8(value)) : undefined;
}

/**
 * @param {Schema} schema
 * @param {EncodedRecord} record
 * @returns {ContractRecord | undefined} undefined if the schema does not describe it
 */
function tryToDecode(schema, { contract, name, data }) {
  try {
    return name
      ? decodedBy(schema, { contract, name, value: decode(schema, { type: name }, data) })
      : decodeCall(schema, data);
  } catch {
    return undefined;
  }
}

/**
 * @param {EncodedRecord} record without a name for a call, whose bytes begin with its name
 * @param {SchemaSource[]} sources each is asked only if those before it do not describe the record
 * @returns {Promise<ContractRecord>} with its bytes as `encoded` if no schema describes them
 */
export async function decodeRecord(record, sources) {
  for (const source of sources) {
    const schema = await source(record.contract);
    const decoded = schema && tryToDecode(schema, record);
    if (decoded) {
      return decoded;
    }
  }
  return { contract: record.contract, name: record.name, encoded: toHex(record.data) };
}

/**
 * Returns the message of a revert that has a code instead of a reason record.
 * @param {ContractRecord | undefined} revert
 * @returns {string | undefined} one line that is safe to print
 */
export function revertMessage(revert) {
  if (!revert?.encoded?.startsWith(MESSAGE_MARKER)) {
    return undefined;
  }
  try {
    return safeText(fromUtf8(fromHex(revert.encoded.slice(MESSAGE_MARKER.length))));
  } catch {
    return undefined;
  }
}

/**
 * @param {ContractRecord} call of a transaction
 * @param {SchemaSource[]} sources
 * @param {readonly ContractRecord[]} [events] of the transaction
 * @returns {Promise<{call: ContractRecord}[] | undefined>} undefined unless it is a call of the contract `batch`, or the
 *   step of an order that has taken effect
 */
export async function decodeParts({ contract, name, value }, sources, events = []) {
  const isStep = contract === APPROVALS && stepEvent('StepDone', events) !== undefined;
  if (!(contract === BATCH || isStep) || !value || name === 'CloseKey') {
    return undefined;
  }
  /** @type {{contract: string, call: string}[]} */
  const encoded = name === 'RunDue' ? [value] : (value.step ?? value).calls;
  const records = encoded.map((part) => ({ contract: part.contract, name: '', data: fromHex(part.call) }));
  return Promise.all(records.map(async (record) => ({ call: await decodeRecord(record, sources) })));
}

/**
 * @param {Schema} schema
 * @param {string} tableName
 */
export function tableOf({ contract, tables }, tableName) {
  const table = tables.find(({ name }) => name === tableName);
  check(table, `${contract} has the tables ${tables.map(({ name }) => name).join(', ')}`);
  return table;
}

/**
 * The key of a row in the contract's state, in hexadecimal.
 * @param {Schema} schema
 * @param {string} tableName
 * @param {unknown} key
 */
export function rowKey(schema, tableName, key) {
  const table = tableOf(schema, tableName);
  const tableNumber = schema.tables.indexOf(table) + 1; // table 0 is reserved for the library
  const encoded = encode(schema, table.key, key, 'key');
  check(encoded.length <= MAX_KEY_BYTES, `key: expected at most ${MAX_KEY_BYTES} bytes when encoded`);
  return toHex(join(tableNumber, encoded));
}

/**
 * @param {Schema} schema
 * @param {string} tableName
 * @param {Uint8Array} value of a row
 */
export function rowValue(schema, tableName, value) {
  return decode(schema, tableOf(schema, tableName).value, value);
}
