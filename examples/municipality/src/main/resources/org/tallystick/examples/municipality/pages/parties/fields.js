// Labels for the fields of agreements and parties.
/** @import { Child } from '../../parts.js' */
import { el } from '../kit/kit.js';

/**
 * A label with a one-line hint.
 * @param {string} label
 * @param {string} hint
 * @returns {Child}
 */
export function withHint(label, hint) {
  return [label, el('small', hint)];
}
