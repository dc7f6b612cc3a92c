// The formats of the messages in a record, other than the election, credentials and ballots.
import { check } from '../../../js/client/errors.js';
import { parseJson, textOf } from '../json.js';

/**
 * Extracts the expected parts of a parsed value, or throws MALFORMED.
 * @template Value
 * @typedef {(parsed: any) => Value} Form
 */

/**
 * @template Value
 * @param {(parsed: any) => boolean} fits
 * @returns {Form<Value>}
 */
function leaf(fits) {
  return (parsed) => {
    check(fits(parsed), 'a message lacks a field, or has one of the wrong kind');
    return parsed;
  };
}

/** @type {Form<string>} also elements and scalars, which are checked where they are used */
const text = leaf((parsed) => typeof parsed === 'string');

/** @type {Form<string>} */
const hash = leaf((parsed) => typeof parsed === 'string' && /^[0-9a-f]{64}$/.test(parsed));

/** @type {Form<number>} */
const count = leaf((parsed) => Number.isSafeInteger(parsed) && parsed >= 0);

/**
 * @template Item
 * @param {Form<Item>} item
 * @returns {Form<Item[]>}
 */
function list(item) {
  return (parsed) => /** @type {unknown[]} */ (leaf(Array.isArray)(parsed)).map(item);
}

/**
 * @template Value
 * @param {Form<Value>} form
 * @returns {Form<Value | undefined>}
 */
function optional(form) {
  return (parsed) => (parsed === undefined ? undefined : form(parsed));
}

/**
 * @template {Record<string, Form<unknown>>} Fields
 * @param {Fields} fields in their order
 * @returns {Form<{[Name in keyof Fields]: ReturnType<Fields[Name]>}>}
 */
function record(fields) {
  return (parsed) =>
    /** @type {any} */ (Object.fromEntries(Object.entries(fields).map(([name, form]) => [name, form(parsed?.[name])])));
}

const proof = record({ challenge: text, response: text });
const signed = record({ message: text, signature: proof });
const single = record({ pok: proof, public_key: text });
const pedersen = record({
  threshold: count,
  certs: list(signed),
  coefexps: list(signed),
  signatures: list(proof),
  verification_keys: list(record({ pok: proof, public_key: text, signature: proof })),
});

/** @typedef {ReturnType<typeof proof>} WrittenProof */
/** @typedef {ReturnType<typeof single>} SingleTrustee */
/** @typedef {ReturnType<typeof pedersen>} PedersenTrustees */

/** @type {Form<['Single', SingleTrustee] | ['Pedersen', PedersenTrustees]>} */
function trusteeKind(parsed) {
  check(Array.isArray(parsed) && parsed.length === 2, 'a trustee is not a pair of kind and keys');
  const [kind, value] = parsed;
  check(['Single', 'Pedersen'].includes(text(kind)), 'a kind of trustee is not supported', 'UNSUPPORTED');
  return kind === 'Single' ? [kind, single(value)] : [kind, pedersen(value)];
}

export const HEADER = record({ version: count, timestamp: text });
export const EVENT = record({ parent: optional(hash), height: count, type: text, payload: optional(hash) });
export const SETUP = record({ election: hash, trustees: hash, credentials: hash });
export const TRUSTEES = list(trusteeKind);
export const CERTIFICATE = record({
  context: record({ group: text, size: count, threshold: count, index: count }),
  verification: text,
  encryption: text,
});
export const COMMITMENTS = record({ coefexps: list(text) });
export const SIZED_TALLY = record({ num_tallied: count, total_weight: count, encrypted_tally: hash });
export const TALLY = list(list(record({ alpha: text, beta: text })));
export const OWNED = record({ owner: count, payload: hash });
export const DECRYPTION = record({ decryption_factors: list(list(text)), decryption_proofs: list(list(proof)) });
export const RESULT = record({ result: list(list(count)) });

/**
 * Parses a message that must be canonical: re-encoding it must reproduce the input.
 * @template Value
 * @param {Form<Value>} form
 * @param {Uint8Array | string} json
 * @returns {Value}
 * @throws {LedgerError} MALFORMED, TOO_LARGE
 */
export function readMessage(form, json) {
  const value = form(parseJson(json));
  check(JSON.stringify(value) === textOf(json), 'a message is not in its one form');
  return value;
}
