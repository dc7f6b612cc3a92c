// The officer's desk.
/** @import { Screen } from '../types.js' */
import { t } from '../texts/texts.js';
import { drawErasures } from './erasures.js';
import { drawFamilies } from './families.js';
import { drawFamily } from './family.js';
import { drawInbox } from './inbox.js';
import { drawLetters } from './letters.js';
import { drawNewScheme } from './new-scheme.js';
import { drawPayouts } from './payouts.js';
import { drawSchemes } from './schemes.js';
import { drawShops } from './shops.js';
import { drawUpload } from './upload.js';

export { connectAsStaff as start } from '../common/keys.js';

/** @returns {string} */
export function name() {
  return t('office.name');
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('schemes.title'), title: t('schemes.title'), draw: drawSchemes },
  families: { tab: t('families.title'), title: t('families.title'), draw: drawFamilies },
  inbox: { tab: t('inbox.title'), title: t('inbox.title'), draw: drawInbox },
  shops: { tab: t('shops.title'), title: t('shops.title'), draw: drawShops },
  payouts: { tab: t('payouts.title'), title: t('payouts.title'), draw: drawPayouts },
  new: { title: t('newScheme.title'), draw: drawNewScheme },
  list: { title: t('upload.title'), draw: drawUpload },
  family: { title: t('family.title'), draw: drawFamily },
  letters: { title: t('letters.title'), draw: drawLetters },
  erased: { title: t('erasures.title'), draw: drawErasures },
};
