// The point of sale of a shop, pool or school.
/** @import { Screen } from '../kit/router.js' */
import { SECOND, installForOfflineUse, session } from '../kit/kit.js';
import { till as payouts } from '../payouts/screens.js';
import { till as requests } from '../requests/screens.js';
import { gate as gateOfShop, shopNotices } from '../shops/own-shop.js';
import { till as shops } from '../shops/screens.js';
import { synchronize } from './booking.js';
import { drawPaperList } from './paper-list.js';
import { drawSale } from './sale.js';
import { drawSales } from './sales.js';
import { drawScan } from './scan.js';
import { t } from './texts.js';
import { drawTotals } from './totals.js';

export { name, start } from '../shops/own-shop.js';

const SYNCHRONIZE_INTERVAL = 3 * SECOND;

/** @type {string | undefined} the shop that has passed the gate */
let admitted;

export const narrow = true;

/**
 * A shop must register and be admitted by two officers before it can use the point of sale.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  const instead = await gateOfShop();
  admitted = instead ? undefined : session.client.account;
  synchronizeIfOpen();
  return instead;
}

/** Does nothing while the key of another role is in use. */
function synchronizeIfOpen() {
  if (admitted && admitted === session.client.account) {
    synchronize();
  }
}

/** @type {Screen['draw']} */
async function drawTill(parameters, signal) {
  return [shopNotices(), await drawScan(parameters, signal)];
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('till.title'), title: t('till.title'), draw: drawTill },
  sales: { tab: t('sales.tab'), title: t('sales.title'), draw: drawSales },
  sale: { under: 'sales', title: t('sale.receipt'), draw: drawSale },
  totals: { under: 'sales', title: t('totals.title'), draw: drawTotals },
  paper: { tab: t('paperList.tab'), title: t('paperList.title'), draw: drawPaperList },
  ...payouts,
  ...shops,
  ...requests,
};

setInterval(synchronizeIfOpen, SYNCHRONIZE_INTERVAL);
installForOfflineUse().catch(() => {
  // The point of sale works without the offline cache as long as the page stays open.
});
