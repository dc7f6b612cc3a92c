// The screens that this feature contributes to the parent's phone UI.
/** @import { Screen } from '../kit/router.js' */
import { drawOfflineCode } from './offline-code.js';
import { drawPay } from './pay.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const holder = {
  pay: { title: t('pay.title'), under: '', draw: drawPay },
  'offline-code': { title: t('offline.title'), under: '', draw: drawOfflineCode },
};
