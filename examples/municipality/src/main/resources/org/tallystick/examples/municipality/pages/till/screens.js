// The screen that this feature contributes to the officer's UI.
/** @import { Screen } from '../kit/router.js' */
import { drawHeld, heldPayments } from './held.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const office = {
  held: {
    tab: t('held.tab'),
    title: t('held.title'),
    draw: drawHeld,
    count: async () => (await heldPayments()).length,
  },
};
