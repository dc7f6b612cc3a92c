// The till of a shop, pool or school.
/** @import { Screen } from '../types.js' */
import { questionsCard } from '../common/questions.js';
import { SECOND } from '../common/time.js';
import { t } from '../texts/texts.js';
import { installForOfflineUse } from './install.js';
import { drawMoney } from './money.js';
import { drawPaperList } from './paper-list.js';
import { drawRegistered, drawRegistration } from './registration.js';
import { drawSales } from './sales.js';
import { drawScan } from './scan.js';
import { connectAsShop, loadShop, shopName, synchronize } from './shop.js';

const SYNCHRONIZE_INTERVAL = 3 * SECOND;

export const start = connectAsShop;

/** @returns {string} */
export function name() {
  return shopName() ?? t('till.title');
}

/**
 * A shop must register, and an officer must admit it, before its till opens.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  const shop = await loadShop();
  synchronize();
  if (!shop) {
    return { title: t('registration.title'), draw: drawRegistration };
  }
  if (!shop.known) {
    return { title: t('registration.doneTitle'), draw: drawRegistered };
  }
  return undefined;
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('till.title'), title: t('till.title'), draw: drawScan },
  sales: { tab: t('sales.tab'), title: t('sales.title'), draw: drawSales },
  paper: { tab: t('paperList.tab'), title: t('paperList.title'), draw: drawPaperList },
  money: { tab: t('money.tab'), title: t('money.title'), draw: drawMoney },
  help: { tab: t('help.title'), title: t('help.title'), draw: questionsCard },
};

setInterval(synchronize, SYNCHRONIZE_INTERVAL);
installForOfflineUse().catch(() => {
  // The till works without the copies, as long as the page stays open.
});
