// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { read } from '../kit/kit.js';
import { drawOwnShop } from './own-shop.js';
import { drawShop } from './shop-file.js';
import { drawShops } from './shop-list.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const audit = {
  shops: { tab: t('list.title'), title: t('list.title'), draw: drawShops },
  shop: { under: 'shops', title: t('shop.title'), draw: drawShop },
};

/** @type {Record<string, Screen>} */
export const office = {
  ...audit,
  shops: { ...audit.shops, count: async () => (await read('ListWaitingShops')).length },
};

/** @type {Record<string, Screen>} */
export const till = { shop: { tab: t('own.tab'), title: t('own.title'), draw: drawOwnShop } };
