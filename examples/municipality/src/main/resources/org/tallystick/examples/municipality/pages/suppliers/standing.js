// The status of an external supplier.
/** @import { Particulars } from '../parties/particulars.js' */
import { badge } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * As `SupplierOperations.SupplierView`.
 * @typedef {object} Supplier
 * @property {{name: string}} party
 * @property {'WAITING' | 'TURNED_DOWN' | 'ADMITTED' | 'SUSPENDED' | 'REPLACED'} standing
 * @property {Particulars} particulars
 * @property {string} since
 * @property {{draft: number, particulars: Particulars, hasOtherKey: boolean}} [awaited]
 */

const TONES = { WAITING: 'warn', TURNED_DOWN: 'bad', ADMITTED: 'good', SUSPENDED: 'bad', REPLACED: 'warn' };

/**
 * @param {Supplier} supplier
 * @returns {HTMLElement}
 */
export function standingBadge({ standing, awaited }) {
  return standing === 'ADMITTED' && awaited
    ? badge('warn', t('list.changeWaits'))
    : badge(TONES[standing], t(`standing.${standing}`));
}
