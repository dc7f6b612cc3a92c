// The client's error type, and text sanitising.

/** @import { Recovery } from './finality.js' */
/** @import { SignedTransaction } from './signing.js' */
/** @import { Receipt } from './submission.js' */
/** @import { ContractRecord } from './values.js' */

/**
 * Control characters, format characters such as direction overrides, unusual spaces, blank letters, and private-use
 * code points.
 */
const HIDDEN = new RegExp(
  // eslint-disable-next-line no-misleading-character-class -- each character is meant on its own
  '(?![ \\u00a0\\u202f])[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Co}\\p{Z}\\u034f\\u115f\\u1160\\u17b4\\u17b5\\u2800\\u3164\\uffa0]',
  'gu',
);

/** @param {string} unit one UTF-16 code unit */
function jsonEscape(unit) {
  return `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/**
 * Makes text from the ledger or a gateway safe for a terminal, a log or a page, as Java's `SafeText.line` does.
 * @param {string} text
 * @returns {string} one line, in which each character that does not show as itself has become its JSON escape
 */
export function safeText(text) {
  return String(text).replace(HIDDEN, (hidden) => hidden.split('').map(jsonEscape).join(''));
}

/**
 * How a signed transaction has ended without success. A reverted one is final, and includes a contract that failed.
 * @typedef {'reverted' | 'rejected' | 'indeterminate'} Outcome
 */

/**
 * @typedef {object} ErrorDetails
 * @property {unknown} [cause]
 * @property {number} [status]
 * @property {Outcome} [outcome]
 * @property {Receipt} [receipt]
 * @property {ContractRecord} [revert]
 * @property {Record<string, any>} [values]
 * @property {number} [revertedPart]
 * @property {string} [id]
 * @property {SignedTransaction} [transaction]
 * @property {Recovery} [recovery]
 * @property {string} [signer]
 * @property {boolean} [silent]
 */

/** The client's error type. Its `reason` and `message` are safe to print. */
export class LedgerError extends Error {
  /**
   * @param {string} reason a constant, such as BAD_PROOF or the name of a contract's reason
   * @param {string} [message]
   * @param {ErrorDetails} [details] become members of the error
   */
  constructor(reason, message, details = {}) {
    super(safeText(message ?? ''));
    Object.assign(this, details);
    this.name = 'LedgerError';
    /** A constant, such as BAD_PROOF or the name of a contract's reason. */
    this.reason = safeText(reason);

    // These statements only declare types, so absent details do not become properties.
    /** @type {number | undefined} the HTTP status, if a server has responded */
    this.status;
    /** @type {Outcome | undefined} absent if the error occurred before a transaction was submitted */
    this.outcome;
    /** @type {Receipt | undefined} the receipt of a reverted transaction */
    this.receipt;
    /** @type {ContractRecord | undefined} the contract's reason with its values, if a call or query has reverted */
    this.revert;
    /** @type {Record<string, any> | undefined} the details of an application's rejection, such as `triesLeft` */
    this.values;
    /** @type {number | undefined} for several calls in one transaction: the place of the one that reverted, from 0 */
    this.revertedPart;
    /** @type {string | undefined} the id of a transaction that has reverted or failed, or whose outcome is unknown */
    this.id;
    /** @type {SignedTransaction | undefined} for INDETERMINATE: the transaction to submit again */
    this.transaction;
    /** @type {Recovery | undefined} for RECOVERY_NOT_ACCEPTED: the recovery that the proof depends on */
    this.recovery;
    /** @type {string | undefined} for ONE_SIGNER: the name of the only validator of the genesis */
    this.signer;
    /** @type {boolean | undefined} whether a stream has ended because no bytes arrived in time */
    this.silent;
  }

  /**
   * Returns the error as plain data. Use it for workers or storage, as structuredClone drops an Error's reason.
   * @returns {{name: string, reason: string, message: string} & Omit<ErrorDetails, 'cause'>}
   */
  toJSON() {
    const { cause, ...members } = this;
    return { ...members, name: this.name, reason: this.reason, message: this.message };
  }
}

/**
 * Throws a LedgerError unless a condition holds.
 * @param {unknown} condition
 * @param {string} message
 * @param {string} [reason]
 * @returns {asserts condition}
 */
export function check(condition, message, reason = 'MALFORMED') {
  if (!condition) {
    throw new LedgerError(reason, message);
  }
}

/**
 * Throws BAD_PROOF unless a condition holds.
 * @param {unknown} condition
 * @param {string} message
 * @returns {asserts condition}
 */
export function checkProven(condition, message) {
  check(condition, message, 'BAD_PROOF');
}
