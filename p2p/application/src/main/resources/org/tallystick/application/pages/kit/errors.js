// Pages refuse in the same way as the server: with a `reason`, for which the text `reason.X` has the words.
import { el, note, sentence } from '../../parts.js';
import { LedgerError } from '../../tallystick.js';
import { language } from '../../words.js';
import { wordsFor } from './language.js';
import { t } from './texts.js';

/** @typedef {Partial<LedgerError>} Problem anything that was thrown; only a bug has no `reason` */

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

/**
 * A problem in words: those of the pages if they know its reason, else those of the contract, else a general apology.
 * @param {unknown} error
 * @returns {HTMLElement}
 */
export function explain(error) {
  const { reason, revert, message, values } = /** @type {Problem} */ (error);
  if (!reason) {
    console.error(error);
  }
  const words = wordsFor('reason', reason, values) ?? values?.text?.[language] ?? (revert && sentence(revert));
  return note('bad', words || [t('common.failed'), el('small', { lang: 'en' }, message)]);
}
