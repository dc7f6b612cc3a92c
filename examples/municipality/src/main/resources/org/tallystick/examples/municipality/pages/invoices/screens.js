// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawInvoice } from './invoice.js';
import { drawInvoices } from './list.js';
import { t } from './texts.js';
import { drawYearEnd } from './year-end.js';

/** @type {Record<string, Screen>} */
export const contracts = {
  invoices: { tab: t('list.title'), title: t('list.title'), draw: drawInvoices },
  invoice: { under: 'invoices', title: t('invoice.title'), draw: drawInvoice },
  'year-end': { under: 'invoices', title: t('yearEnd.title'), draw: drawYearEnd },
};

/** @type {Record<string, Screen>} */
export const supplier = contracts;
