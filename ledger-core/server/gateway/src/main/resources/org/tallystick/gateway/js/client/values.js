// Schema-driven conversion of contract values between JSON and bytes; see "Records of contracts" in formats.md.
import {
  ByteReader,
  ED25519,
  KEY_PREFIX,
  SIGNATURE_SIZE,
  U16,
  U32,
  U64,
  U8,
  fromHex,
  fromUtf8,
  join,
  sized,
  toHex,
  uint,
  utf8,
} from './bytes.js';
import { check } from './errors.js';
import { isDate, snapshot } from './objects.js';
import { DATE, DECIMAL, DURATION, MONTH } from './scalars.js';

/** @import { BytePart } from './bytes.js' */
/** @import { Scalar } from './scalars.js' */

/**
 * A type in a schema.
 * @typedef {object} ValueType
 * @property {string} type a built-in type such as `long` or `list`, or the name of a record or enum of the schema
 * @property {any} [of] for `optional` and `list` the ValueType of the content; for `named` the names of the records
 * @property {number} [max] the most bytes of a `text` or `bytes`, or the most items of a `list`
 * @property {string} [unit] of a number, such as `EUR/100`
 * @property {boolean} [published] whether a text is public for good
 */

/** @typedef {ValueType & {name: string}} Field a field of a record */

/**
 * A contract's interface and the encoding of its values.
 * @typedef {object} Schema
 * @property {string} contract
 * @property {number} version
 * @property {{name: string, answer: ValueType}[]} calls
 * @property {{name: string, answer: ValueType}[]} queries
 * @property {string[]} events
 * @property {string[]} reasons
 * @property {{name: string, key: ValueType, value: ValueType, listed: boolean, indexes?: string[][]}[]} tables
 * @property {{name: string, retentionClass: string, blobs: string[]}[]} [personal] the records that attachments hold; a
 *   field of the type `Attachment<Name>` refers to one, and its fields that are blobs have the type `nothing`
 * @property {Record<string, Field[] | string[]>} types the fields of each record, and the names of each enum
 * @property {Record<string, Record<string, string>>} labels texts for people, by language and by path
 */

/** @typedef {Pick<Schema, 'types'>} SchemaTypes the part of a schema that encoding needs */

/**
 * A call, event or reason of a contract.
 * @typedef {object} ContractRecord
 * @property {string} contract
 * @property {string} name
 * @property {any} [value] its fields
 * @property {string} [encoded] its bytes in hexadecimal, in place of `value`, if no schema describes them
 * @property {Schema} [schema] that by which this client has decoded it, and by which to show it; not enumerable
 */

/**
 * The codec for one kind of type.
 * @typedef {object} Codec
 * @property {(value: any, type: ValueType, path: string, schema: SchemaTypes) => BytePart} write
 * @property {(input: ByteReader, type: ValueType, schema: SchemaTypes) => any} read
 */

const LONG_OFFSET = 1n << 63n;
const INT_OFFSET = 1n << 31n;
const DECIMAL_SIZE = 16;
const FIRST_DATE_MILLIS = Date.parse('0001-01-01T00:00:00.000Z');
const LAST_DATE_MILLIS = Date.parse('9999-12-31T23:59:59.999Z');
const TIME_WITH_ZONE = /T.*(Z|[+-]\d\d:\d\d)$/;
const END_OF_TEXT = 0;
const ABSENT = 0;
const PRESENT = 1;

/** The type of the name that precedes a `named` record. */
const RECORD_NAME = { type: 'text', max: 64 };

/**
 * The JSON format of an instant: ISO 8601 for the years 1 to 9999, otherwise a string of digits.
 * @param {number | bigint} millis Unix milliseconds
 */
export function instantText(millis) {
  const hasDate = millis >= FIRST_DATE_MILLIS && millis <= LAST_DATE_MILLIS;
  return hasDate ? new Date(Number(millis)).toISOString() : String(millis);
}

/**
 * @param {unknown} condition
 * @param {string} path names the value
 * @param {string} expected what the value should have been
 */
function expect(condition, path, expected) {
  check(condition, `${path}: expected ${expected}`);
}

/**
 * Integers are stored with an offset, so that byte order matches numeric order.
 * @param {number} size in bytes
 * @param {bigint} offset the negative of the lowest value
 * @param {(number: bigint) => string | number} toJson
 * @param {string} [expected] describes a right value
 * @returns {Codec}
 */
function integerCodec(size, offset, toJson, expected = 'a whole number') {
  const limit = 1n << BigInt(8 * size - 1);
  return {
    write(given, { type }, path) {
      const value = given === 'unlimited' && (type === 'amount' || type === 'long') ? limit - 1n : given;
      const isExact = typeof value !== 'number' || Number.isSafeInteger(value);
      expect(/^-?\d+$/.test(value) && isExact, path, expected);
      const number = BigInt(value);
      expect(number >= -offset && number < limit, path, `a number in the range of ${type}`);
      return uint(size, number + offset);
    },
    read(input) {
      const number = input.bigUint(size) - offset;
      check(number < limit, 'an amount is too large');
      return toJson(number);
    },
  };
}

/** @returns {Codec} */
function instantCodec() {
  const millis = integerCodec(U64, LONG_OFFSET, instantText, 'a time such as 2026-01-31T09:00:00Z');
  return {
    write(value, ...context) {
      const isTime = isDate(value) || TIME_WITH_ZONE.test(value);
      return millis.write(isTime ? new Date(value).getTime() : value, ...context);
    },
    read: millis.read,
  };
}

/**
 * A string value stored as a signed integer. Only strings are accepted: a Date does not identify a day without a time
 * zone, and a number such as 0.1 is inexact.
 * @param {number} size in bytes
 * @param {Scalar} scalar
 * @returns {Codec}
 */
function scalarCodec(size, { expected, min, max, toNumber, toText }) {
  const offset = 1n << BigInt(8 * size - 1);
  return {
    write(value, _type, path) {
      const number = typeof value === 'string' ? toNumber(value) : undefined;
      check(number !== undefined, `${path}: expected ${expected}`);
      expect(number >= min && number <= max, path, `a value from ${toText(min)} to ${toText(max)}`);
      return uint(size, number + offset);
    },
    read(input, { type }) {
      const number = input.bigUint(size) - offset;
      check(number >= min && number <= max, `a ${type} is out of range`);
      return toText(number);
    },
  };
}

/**
 * Hashes, keys and signatures: fixed-length hex strings. A key is prefixed with its scheme.
 * @param {RegExp} form
 * @param {Codec['read']} read
 * @returns {Codec}
 */
function hexCodec(form, read) {
  return {
    write(value, _type, path) {
      expect(typeof value === 'string' && form.test(value), path, `the form ${form.source}`);
      return value.replace(KEY_PREFIX, uint(U8, ED25519)).replace(':', '');
    },
    read,
  };
}

const HASH_CODEC = hexCodec(/^[0-9a-f]{64}$/, (input) => input.hash());

/** @type {Record<string, Codec>} */
const BUILT_IN_CODECS = {
  long: integerCodec(U64, LONG_OFFSET, String),
  int: integerCodec(U32, INT_OFFSET, Number),
  amount: integerCodec(U64, 0n, String),
  instant: instantCodec(),
  date: scalarCodec(U32, DATE),
  month: scalarCodec(U32, MONTH),
  duration: scalarCodec(U64, DURATION),
  decimal: scalarCodec(DECIMAL_SIZE, DECIMAL),
  hash: HASH_CODEC,
  account: HASH_CODEC,
  key: hexCodec(/^ed25519:[0-9a-f]{64}$/, (input) => input.key()),
  signature: hexCodec(
    /^ed25519:[0-9a-f]{64}:[0-9a-f]{128}$/,
    (input) => `${input.key()}:${toHex(input.raw(SIGNATURE_SIZE))}`,
  ),
  nothing: {
    write: () => [],
    read: () => null,
  },
  boolean: {
    write(value, _type, path) {
      expect(typeof value === 'boolean', path, 'true or false');
      return Number(value);
    },
    read: (input) => input.flag(),
  },
  text: {
    write(value, { max = 0 }, path) {
      const isEncodable = typeof value === 'string' && !/[\0\p{Cs}]/u.test(value);
      expect(isEncodable && utf8(value).length <= max, path, `a text of at most ${max} bytes`);
      return [utf8(value), END_OF_TEXT];
    },
    read(input, { max = 0 }) {
      const size = input.distanceTo(END_OF_TEXT);
      check(size >= 0 && size <= max, `a text has at most ${max} bytes`);
      const text = fromUtf8(input.raw(size));
      input.skip('the end of a text', U8);
      return text;
    },
  },
  bytes: {
    write(value, { max = 0 }, path) {
      const fits = typeof value === 'string' && value.length <= 2 * max;
      expect(fits, path, `at most ${max} bytes in hexadecimal; '' for none`);
      return sized(U16, fromHex(value));
    },
    read: (input, { max }) => toHex(input.bytes(U16, max)),
  },
  optional: {
    write: (value, { of }, path, schema) => (value == null ? ABSENT : [PRESENT, write(schema, of, value, path)]),
    read: (input, { of }, schema) => (input.flag() ? read(schema, of, input) : null),
  },
  list: {
    write(/** @type {unknown[]} */ value, { of, max = 0 }, path, schema) {
      expect(Array.isArray(value) && value.length <= max, path, `a list of at most ${max} items`);
      const items = value.map((item, index) => write(schema, of, item, `${path}[${index}]`));
      return sized(U16, items);
    },
    read: (input, { of, max }, schema) => input.list(U16, () => read(schema, of, input), max),
  },
  named: {
    write(value, { of: names }, path, schema) {
      const name = value?._type ?? (names.length === 1 ? names[0] : undefined);
      expect(names.includes(name), path, `one of ${names.join(', ')}`);
      return [write(schema, RECORD_NAME, name, path), write(schema, { type: name }, value, path)];
    },
    read(input, { of: names }, schema) {
      const name = read(schema, RECORD_NAME, input);
      check(names.includes(name), `${name} is none of ${names.join(', ')}`);
      return { _type: name, ...read(schema, { type: name }, input) };
    },
  },
};

/**
 * @param {string[]} names
 * @returns {Codec}
 */
function enumCodec(names) {
  return {
    write(value, _type, path) {
      expect(names.includes(value), path, `one of ${names.join(', ')}`);
      return names.indexOf(value);
    },
    read: (input) => names[input.uint(U8, names.length - 1)],
  };
}

/**
 * Reads a record field. An absent field named `constructor` or `valueOf` must not resolve to the inherited function.
 * @param {Record<string, unknown>} record
 * @param {string} name
 */
function fieldOf(record, name) {
  return typeof record[name] === 'function' ? undefined : record[name];
}

/**
 * @param {Field[]} fields
 * @returns {Codec}
 */
function recordCodec(fields) {
  return {
    write(value, _type, path, schema) {
      const names = fields.map((field) => field.name);
      const isRecord = value !== null && typeof value === 'object';
      const hasNoOtherField = isRecord && Object.keys(value).every((name) => name === '_type' || names.includes(name));
      expect(hasNoOtherField, path, `the fields ${names.join(', ')}`);
      return fields.map((field) => write(schema, field, fieldOf(value, field.name), `${path}.${field.name}`));
    },
    read(input, _type, schema) {
      const entries = fields.map((field) => [field.name, read(schema, field, input)]);
      return Object.fromEntries(entries.filter(([, value]) => value !== null));
    },
  };
}

/**
 * Distinguishes an enum from a record in the `types` of a schema.
 * @param {Field[] | string[]} definition
 * @returns {definition is string[]}
 */
export function isEnum(definition) {
  return typeof definition[0] === 'string';
}

/**
 * @param {SchemaTypes} schema
 * @param {ValueType} type
 * @returns {Codec}
 */
function codecOf(schema, { type }) {
  if (Object.hasOwn(BUILT_IN_CODECS, type)) {
    return BUILT_IN_CODECS[type];
  }
  const definition = schema.types[type];
  return isEnum(definition) ? enumCodec(definition) : recordCodec(definition);
}

/**
 * @param {SchemaTypes} schema
 * @param {ValueType} type
 * @param {unknown} value
 * @param {string} path names the value in errors
 * @returns {BytePart}
 */
function write(schema, type, value, path) {
  return codecOf(schema, type).write(value, type, path, schema);
}

/**
 * @param {SchemaTypes} schema
 * @param {ValueType} type
 * @param {ByteReader} input
 * @returns {any}
 */
function read(schema, type, input) {
  return codecOf(schema, type).read(input, type, schema);
}

/**
 * Encodes a value.
 * @param {SchemaTypes} schema
 * @param {ValueType} type
 * @param {unknown} value in its JSON form; a number may also be a BigInt or a safe integer, and a time a Date
 * @param {string} [path] names the value in errors
 * @returns {Uint8Array<ArrayBuffer>}
 * @throws {LedgerError} MALFORMED, with the path to the part that does not fit its type
 */
export function encode(schema, type, value, path = 'value') {
  return join(write(schema, type, snapshot(value, path), path));
}

/**
 * Decodes a value into its JSON representation. Absent optional fields are omitted.
 * @param {SchemaTypes} schema
 * @param {ValueType} type
 * @param {Uint8Array} bytes
 * @returns {any}
 * @throws {LedgerError} MALFORMED unless the bytes are exactly one value of the type
 */
export function decode(schema, type, bytes) {
  return ByteReader.whole(bytes, (input) => read(schema, type, input));
}

/**
 * @param {Schema} schema
 * @returns {ValueType}
 */
function anyCallOf(schema) {
  return { type: 'named', of: schema.calls.map((call) => call.name) };
}

/**
 * Encodes a call for a transaction or proposal.
 * @param {Schema} schema
 * @param {string} name
 * @param {object} fields
 * @returns {Uint8Array<ArrayBuffer>}
 * @throws {LedgerError} MALFORMED
 */
export function encodeCall(schema, name, fields) {
  return encode(schema, anyCallOf(schema), { ...snapshot(fields, name), _type: name }, name);
}

/**
 * Attaches the decoding schema to a record. Another schema could hide its fields, or change their labels and units.
 * @param {Schema} schema
 * @param {ContractRecord} record
 * @returns {ContractRecord}
 */
export function decodedBy(schema, record) {
  return Object.defineProperty(record, 'schema', { value: schema });
}

/**
 * Decodes a call.
 * @param {Schema} schema
 * @param {Uint8Array} bytes
 * @returns {ContractRecord}
 * @throws {LedgerError} MALFORMED
 */
export function decodeCall(schema, bytes) {
  const { _type: name, ...value } = decode(schema, anyCallOf(schema), bytes);
  return decodedBy(schema, { contract: schema.contract, name, value });
}
