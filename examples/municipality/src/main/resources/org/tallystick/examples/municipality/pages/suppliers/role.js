// The web UI for external suppliers.
/** @import { Screen } from '../kit/router.js' */
import { supplier as agreements } from '../agreements/screens.js';
import { supplier as invoices } from '../invoices/screens.js';
import { supplier as overview } from '../overview/screens.js';
import { supplier as work } from '../statements/screens.js';
import { drawOwnDetails, supplierNotices } from './own-details.js';
import { t } from './texts.js';

export { gate, name, start } from './entrance.js';

/**
 * @param {Screen} screen
 * @returns {Screen} the same below what the supplier must not miss
 */
function withNotices(screen) {
  return { ...screen, draw: async (parameters, signal) => [supplierNotices(), await screen.draw(parameters, signal)] };
}

/** @type {Screen} */
const details = { tab: t('own.title'), title: t('own.title'), draw: drawOwnDetails };

/** @type {Record<string, Screen>} */
const plain = { ...overview, ...agreements, ...work, ...invoices, details };

/** @type {Record<string, Screen>} */
export const screens = Object.fromEntries(Object.entries(plain).map(([path, screen]) => [path, withNotices(screen)]));
