// A family's phone.
/** @import { Screen } from '../types.js' */
import { connectAsPhone } from '../common/keys.js';
import { t } from '../texts/texts.js';
import { drawActivation, forgetLetterCode, rememberLetterCode } from './activation.js';
import { drawCosts } from './costs.js';
import { drawCredit } from './credit.js';
import { linkNewRights, loadFamily } from './family.js';
import { drawHelp } from './help.js';
import { drawPay } from './pay.js';
import { drawPlaces } from './places.js';
import { drawSpent } from './spent.js';

/** @returns {string} */
export function name() {
  return t('holder.name');
}

/**
 * @param {string} [code] of a letter; it is only filled in, so opening a link does not use it up
 * @returns {Promise<void>}
 */
export async function start(code) {
  if (code) {
    rememberLetterCode(code);
  }
  await connectAsPhone();
}

/**
 * A phone must be activated first. After that, each right that is new gets its key here.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  if (!(await loadFamily())) {
    return { title: t('welcome.title'), draw: drawActivation };
  }
  await linkNewRights();
  forgetLetterCode();
  return undefined;
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('credit.tab'), title: t('credit.title'), draw: drawCredit },
  shops: { tab: t('places.tab'), title: t('places.title'), draw: drawPlaces },
  spent: { tab: t('spent.tab'), title: t('spent.title'), draw: drawSpent },
  help: { tab: t('help.title'), title: t('help.title'), draw: drawHelp },
  pay: { title: t('pay.title'), draw: drawPay },
  costs: { title: t('costs.title'), draw: drawCosts },
};
