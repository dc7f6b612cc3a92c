// The rows of an order that pays or nets invoices.
import { defineCallAmounts, defineOrderItems } from '../kit/oversight.js';
import { t } from './texts.js';

defineCallAmounts({ 'agreement.SettleInvoices': ({ plan }) => plan.amount });

defineOrderItems({
  'books.transfer': ({ payer, payee, iban, cents }) => ({
    name: payee,
    what: t('item.transfer', { payer, iban }),
    cents,
  }),
});
