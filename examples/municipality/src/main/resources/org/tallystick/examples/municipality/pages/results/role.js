// The public poll result pages and their verifier. No key or sign-in is required.
/** @import { Screen } from '../kit/router.js' */
import { redrawWhenTrustChanges } from '../common/trust-change.js';
import { drawList } from './list.js';
import { drawPoll } from './poll.js';
import { t } from './texts.js';
import { drawVerifierAtTown } from './verifier-at-town.js';

export const narrow = true;

/**
 * @param {Screen['draw']} draw a screen that shows what is proven
 * @returns {Screen['draw']}
 */
function byPresentTrust(draw) {
  return (parameters, signal) => {
    redrawWhenTrustChanges(signal);
    return draw(parameters, signal);
  };
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('list.tab'), title: t('list.title'), draw: byPresentTrust(drawList) },
  poll: { under: '', title: t('poll.title'), draw: byPresentTrust(drawPoll) },
  verify: { tab: t('verify.tab'), title: t('verify.title'), draw: byPresentTrust(drawVerifierAtTown) },
};
