// A parent's phone.
/** @import { Screen } from '../kit/router.js' */
import { t as common } from '../common/texts.js';
import { installForOfflineUse } from '../kit/kit.js';
import { drawOwnPaper } from '../paper/own-paper.js';
import { holder as payouts } from '../payouts/screens.js';
import { questionsCard } from '../requests/questions.js';
import { placeCards } from '../shops/places.js';
import { holder as paying } from '../till/holder-screens.js';
import { drawActivation, forgetCode, rememberCode } from './activation.js';
import { drawCosts } from './costs.js';
import { drawCredit } from './credit.js';
import { connectAsPhone, currentFamily, keptPhone, loadFamily } from './phone.js';
import { drawNewRecoveryCode, recoveryCards } from './recovery.js';
import { drawSpent } from './spent.js';
import { t } from './texts.js';

export const narrow = true;

/** @returns {string} */
export function name() {
  return t('holder.name');
}

/**
 * @param {string} [code] of a letter or an old phone; it is only filled in, so opening a link does not use it up
 * @returns {Promise<void>}
 */
export async function start(code) {
  if (code) {
    rememberCode(code);
  }
  await connectAsPhone();
}

/**
 * Requires that the phone is activated and that the user has seen its recovery code.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  if (!(await loadFamily())) {
    return { title: common('welcome.title'), draw: drawActivation };
  }
  forgetCode();
  return keptPhone()?.isNoted ? undefined : { title: t('recovery.title'), draw: drawNewRecoveryCode };
}

function drawPlaces() {
  return placeCards(currentFamily().members.flatMap(({ rights }) => rights.map(({ scheme }) => scheme)));
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('credit.tab'), title: t('credit.title'), draw: drawCredit },
  shops: { tab: t('places.tab'), title: t('places.title'), draw: drawPlaces },
  spent: { tab: t('spent.tab'), title: t('spent.title'), draw: drawSpent },
  ...payouts,
  help: { tab: t('help.title'), title: t('help.title'), draw: async () => [await questionsCard(), recoveryCards()] },
  paper: { under: 'spent', title: t('spent.allPaper'), draw: drawOwnPaper },
  costs: { under: '', title: t('costs.title'), draw: drawCosts },
  ...paying,
};

installForOfflineUse().catch(() => {
  // Without the offline cache, only a page that is already open can generate an offline code.
});
