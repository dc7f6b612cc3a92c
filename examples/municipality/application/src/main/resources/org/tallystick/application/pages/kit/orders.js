// Signs orders. The browser decodes and hashes the calls itself, to avoid blind signing.
import { ensure } from './errors.js';
import { aboutKit, sendWrite, signFreshStatement } from './requests.js';

/** @import { Client, ReadOrder, Step } from '../../tallystick.js' */

/** @typedef {{person: string, name: string}} Staff the name is empty if it is not known */
/** @typedef {{staff: Staff, at: string}} SignedBy */

/**
 * As `Orders.Summary`.
 * @typedef {object} Summary
 * @property {string} order its id
 * @property {{role: string, scope: string, approverRole: string}} office
 * @property {string} kind
 * @property {string} hash
 * @property {number} steps
 * @property {string} expiresAt
 * @property {'DRAFT' | 'PREPARED' | 'APPROVED' | 'DONE' | 'REJECTED' | 'EXPIRED'} state
 * @property {SignedBy} [preparer]
 * @property {SignedBy} [approver]
 * @property {SignedBy} [rejecter]
 * @property {number} done
 * @property {number} failed
 */

/**
 * Fetches all calls of an order, and decodes them with proven schemas.
 * @param {Client} client
 * @param {Summary} summary
 * @returns {Promise<ReadOrder>}
 * @throws {LedgerError} OrderAltered unless they have the summary's hash; MALFORMED if one cannot be read
 */
export async function checkedCalls(client, { order, hash, steps: count, office }) {
  /** @type {Step[]} */
  let steps = [];
  while (steps.length < count) {
    const page = await client.app('OrderCalls', { order, from: steps.length });
    ensure(page.steps.length > 0, 'OrderAltered');
    steps = steps.concat(page.steps);
  }
  const [calls, { responsible }] = await Promise.all([client.readOrder(steps), aboutKit(client)]);
  ensure(calls.hash === hash && steps.length === count && office.scope === responsible, 'OrderAltered');
  return calls;
}

/**
 * @param {Client} client
 * @param {string} operation which relays the statement
 * @param {string} statement
 * @param {object} fields
 */
async function submit(client, operation, statement, fields) {
  await sendWrite(client, operation, { signed: await signFreshStatement(client, 'approvals', statement, fields) });
}

/**
 * Signs a draft as its preparer, unless already signed. The order then awaits four-eyes approval.
 * @param {Client} client
 * @param {string} order
 * @returns {Promise<void>}
 */
export async function signDraft(client, order) {
  /** @type {{summary: Summary, number: number | string}} */
  const { summary, number } = await client.app('ShowOrder', { order });
  if (summary.state === 'DRAFT') {
    const { office, kind, expiresAt } = summary;
    const { hash, steps } = await checkedCalls(client, summary);
    const fields = { office, kind, hash, steps: steps.length, expiresAt, number };
    await submit(client, 'SubmitOrder', 'PrepareOrder', fields);
  }
}

/**
 * @param {Client} client
 * @param {Summary} summary
 * @param {ReadOrder} shown the calls that the approver has seen, from `checkedCalls`
 * @returns {Promise<void>}
 */
export function approveOrder(client, { office, order }, { hash }) {
  return submit(client, 'SubmitApproval', 'ApproveOrder', { office, order, hash });
}

/**
 * @param {Client} client
 * @param {Summary} summary
 * @returns {Promise<void>}
 */
export function rejectOrder(client, { order }) {
  return submit(client, 'SubmitRejection', 'RejectOrder', { order });
}
