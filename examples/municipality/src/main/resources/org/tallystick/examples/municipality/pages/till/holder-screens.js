// The screens that this folder adds to the parent's phone.
/** @import { Screen } from '../kit/router.js' */
import { drawOfflineCode } from './offline-code.js';
import { drawPay } from './pay.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const holder = {
  pay: { title: t('pay.title'), under: '', draw: drawPay },
  'offline-code': { title: t('offline.title'), under: '', draw: drawOfflineCode },
};
