// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawEntry, drawLink } from './link.js';
import { drawPayments } from './payments.js';
import { drawSettlement } from './settlement.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const contracts = {
  payments: { tab: t('payments.title'), title: t('payments.title'), draw: drawPayments },
  settlement: { under: 'payments', title: t('settlement.title'), draw: drawSettlement },
  books: { under: 'payments', title: t('link.title'), draw: drawLink },
  entry: { under: 'payments', title: t('entry.title'), draw: drawEntry },
};
