// Hashes and decodes orders with four-eyes approval, as specified in docs/reference/formats.md.
import { U32, ZERO_HASH, fromHex, sha256, sized, tag, uint, utf8 } from './bytes.js';
import { check } from './errors.js';
import { decodeCall } from './values.js';

/** @import { ContractRecord, Schema } from './values.js' */

/** @typedef {{role: string, scope: string, approverRole?: string}} Office */
/** @typedef {{calls: readonly {contract: string, call: string}[]}} Step each call is encoded, in hexadecimal */
/** @typedef {{hash: string, steps: ContractRecord[][]}} ReadOrder the calls of each step, and the hash of exactly those */

/** The contract that executes orders. */
export const APPROVALS = 'approvals';

const MAX_CALLS = 32;

/** @param {string} text */
function sizedName(text) {
  return sized(U32, utf8(text));
}

/**
 * The account that an office's calls are sent from.
 * @param {Office} office
 * @returns {Promise<string>}
 */
export function officeAccount({ role, scope, approverRole = role }) {
  return sha256(tag('offic'), sizedName(role), sizedName(scope), sizedName(approverRole));
}

/**
 * Copies the bytes of every call in every step, so that the same bytes are hashed and decoded.
 * @param {readonly Step[]} steps
 */
function bytesOf(steps) {
  check(Array.isArray(steps) && steps.length > 0, 'an order is a list of at least one step');
  return steps.map((/** @type {Step} */ step) => {
    const count = Array.isArray(step?.calls) ? step.calls.length : 0;
    check(count > 0 && count <= MAX_CALLS, `a step is {calls: [{contract, call}]}, with 1 to ${MAX_CALLS} calls`);
    return step.calls.map(({ contract, call }) => ({ contract: String(contract), data: fromHex(call) }));
  });
}

/** @param {{contract: string, data: Uint8Array}[][]} steps */
async function hashOfBytes(steps) {
  let hash = ZERO_HASH;
  for (let index = steps.length - 1; index >= 0; index--) {
    const calls = steps[index].map(({ contract, data }) => [sizedName(contract), sized(U32, data)]);
    hash = await sha256(tag('step'), uint(U32, steps.length - 1 - index), hash, sized(U32, calls));
  }
  return hash;
}

/**
 * The hash that the preparer and the approver of an order sign.
 * @param {readonly Step[]} steps
 * @returns {Promise<string>}
 * @throws {LedgerError} MALFORMED unless they are steps
 */
export async function hashOfSteps(steps) {
  return hashOfBytes(bytesOf(steps));
}

/**
 * Decodes the steps of an order, and hashes the same bytes.
 * @param {readonly Step[]} steps
 * @param {(contract: string) => Promise<Schema>} schemaOf gives only schemas that are trusted
 * @returns {Promise<ReadOrder>}
 * @throws {LedgerError} MALFORMED if any call cannot be read: no person should sign what cannot be shown
 */
export async function readSteps(steps, schemaOf) {
  const encoded = bytesOf(steps);
  const schemas = new Map();
  for (const contract of new Set(encoded.flat().map((call) => call.contract))) {
    schemas.set(contract, await schemaOf(contract));
  }
  const decoded = encoded.map((calls) => calls.map(({ contract, data }) => decodeCall(schemas.get(contract), data)));
  return { hash: await hashOfBytes(encoded), steps: decoded };
}

/**
 * Finds the event that ended a transaction's step with the given outcome, if any.
 * @param {'StepDone' | 'StepFailed'} ending
 * @param {readonly ContractRecord[]} events of the transaction
 */
export function stepEvent(ending, events) {
  return events.find(({ contract, name }) => contract === APPROVALS && name === ending);
}
