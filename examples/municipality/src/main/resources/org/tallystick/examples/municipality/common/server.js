// Requests to the town's application, whose operations are the Java methods with `@Endpoint`.
/** @import { Answers } from '../types.js' */
import { session } from '../../parts.js';
import { isUnreachable, refuse } from './errors.js';
import { storageKey } from './state.js';
import { SECOND, pause } from './time.js';

/** How long a customer at a till can be kept waiting for one answer. */
const CUSTOMER_PATIENCE = 4 * SECOND;

/**
 * The id of the ledger that the gateway serves.
 * @returns {Promise<string>}
 */
export async function fetchChainId() {
  const response = await fetch('../health/live');
  const health = await response.json();
  return health.chainId;
}

/**
 * The account with which the present role is signed in.
 * @returns {string}
 */
export function ownAccount() {
  return session.client.account;
}

/**
 * Calls an operation.
 * @template {keyof Answers} Operation
 * @param {Operation} operation
 * @param {object} [fields] its parameters by name
 * @returns {Promise<Answers[Operation]>}
 */
export function ask(operation, fields) {
  return session.client.app(operation, fields);
}

/**
 * Calls an operation for a customer who waits: a slow server counts as UNREACHABLE.
 * @template {keyof Answers} Operation
 * @param {Operation} operation
 * @param {object} [fields]
 * @returns {Promise<Answers[Operation]>}
 */
export function askQuickly(operation, fields) {
  const timeout = pause(CUSTOMER_PATIENCE).then(() => refuse('UNREACHABLE'));
  return Promise.race([ask(operation, fields), timeout]);
}

/**
 * Calls an operation without parameters, and stores its answer. Without connection it returns the stored answer.
 * @template {keyof Answers} Operation
 * @param {Operation} operation
 * @returns {Promise<Answers[Operation]>}
 */
export async function askOrRecall(operation) {
  const key = storageKey(`${ownAccount()} ${operation}`);
  const stored = localStorage.getItem(key);
  try {
    const answer = await (stored ? askQuickly(operation) : ask(operation));
    localStorage.setItem(key, JSON.stringify(answer));
    return answer;
  } catch (error) {
    if (stored && isUnreachable(error)) {
      return JSON.parse(stored);
    }
    throw error;
  }
}
