// The pages refuse in the same way as the server: with a `reason`, for which texts/reasons-en.js has the words.
/** @import { Problem } from '../types.js' */
import { LedgerError } from '../../tallystick.js';

const INTERNAL_SERVER_ERROR = 500;

/**
 * @param {string} reason
 * @returns {never}
 * @throws {LedgerError} always
 */
export function refuse(reason) {
  throw new LedgerError(reason, reason);
}

/**
 * Refuses with a reason unless a condition holds.
 * @param {unknown} condition
 * @param {string} reason
 * @returns {asserts condition}
 */
export function ensure(condition, reason) {
  if (!condition) {
    refuse(reason);
  }
}

/**
 * Whether an error means that the server gave no answer, as opposed to refusing.
 * @param {unknown} error
 * @returns {boolean}
 */
export function isUnreachable(error) {
  const { reason, status = 0 } = /** @type {Problem} */ (error);
  return reason === 'UNREACHABLE' || status >= INTERNAL_SERVER_ERROR;
}
