// The auditor goes from a scheme's totals down to each signed consent.
// The server supplies the lists, and this browser checks them against proofs.
/** @import { Screen } from '../types.js' */
import { t } from '../texts/texts.js';
import { drawBreakdown } from './breakdown.js';
import { drawLines } from './lines.js';
import { drawTotals } from './totals.js';

export { connectAsStaff as start } from '../common/keys.js';

/** @returns {string} */
export function name() {
  return t('auditor.name');
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('totals.title'), title: t('totals.title'), draw: drawTotals },
  parts: { title: t('breakdown.title'), draw: drawBreakdown },
  lines: { title: t('lines.title'), draw: drawLines },
};
