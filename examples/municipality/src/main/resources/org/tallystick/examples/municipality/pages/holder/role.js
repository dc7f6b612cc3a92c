// A parent's phone.
/** @import { Screen } from '../kit/router.js' */
import { t as common } from '../common/texts.js';
import { installForOfflineUse } from '../kit/kit.js';
import { offersSignIn, residentSignInCard } from '../kit/resident.js';
import { drawOwnPaper } from '../paper/own-paper.js';
import { holder as payouts } from '../payouts/screens.js';
import { questionsCard } from '../requests/questions.js';
import { placeCards } from '../shops/places.js';
import { holder as paying } from '../till/holder-screens.js';
import { drawActivation, phoneStep, rememberCode } from './activation.js';
import { drawCosts } from './costs.js';
import { drawCredit } from './credit.js';
import { connectAsPhone, currentFamily, loadFamily } from './phone.js';
import { recoveryCards } from './recovery.js';
import { drawSpent } from './spent.js';
import { t } from './texts.js';

export { bar } from '../kit/resident.js';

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
 * Requires an activated phone or a signed-in parent.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  const family = await loadFamily();
  return phoneStep() ?? (family ? undefined : { title: common('welcome.title'), draw: drawWelcome });
}

async function drawWelcome() {
  return [await drawActivation(), (await offersSignIn()) && residentSignInCard()];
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
  code: { under: '', title: common('welcome.title'), draw: drawActivation },
  costs: { under: '', title: t('costs.title'), draw: drawCosts },
  ...paying,
};

installForOfflineUse().catch(() => {
  // Without the offline cache, only a page that is already open can generate an offline code.
});
