// A mother's phone.
/** @import { Screen } from '../kit/router.js' */
import { drawChoices } from './mother-choices.js';
import { consentCard, drawLog } from './mother-log.js';
import { connectPhone, myCare } from './mother-phone.js';
import { codeCards, enterCode, noticeScreen } from './mother-start.js';
import { t } from './texts.js';

/** @type {unknown} why the code in the address did not work */
let problem;

export const narrow = true;

/** @returns {string} */
export function name() {
  return t('mother.name');
}

/**
 * @param {string} [code] from the QR code of her letter
 * @returns {Promise<void>}
 */
export async function start(code) {
  await connectPhone();
  problem = code && (await enterCode(code).catch((error) => error));
}

/**
 * Asks for the letter first, then for the mother's consent.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  const notice = noticeScreen();
  if (notice) {
    return notice;
  }
  let hasEnded = false;
  const view = await myCare().catch((error) => {
    hasEnded = error.reason === 'CarePhoneEnded';
    return hasEnded ? undefined : Promise.reject(error);
  });
  const failure = problem;
  problem = undefined;
  if (!view || failure) {
    return { title: t('code.title'), draw: () => codeCards(failure, hasEnded) };
  }
  return view.care.hasConsent ? undefined : { title: t('consent.title'), draw: () => consentCard(view) };
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('log.title'), title: t('log.title'), draw: drawLog },
  choices: { tab: t('choices.title'), title: t('choices.title'), draw: drawChoices },
};
