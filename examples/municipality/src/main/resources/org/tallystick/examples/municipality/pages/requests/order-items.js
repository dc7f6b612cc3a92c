// The rows of an order that pays school costs.
import { el, formatDay, read } from '../kit/kit.js';
import { defineCallAmounts, defineOrderItems } from '../kit/oversight.js';
import { t } from './texts.js';

defineCallAmounts({
  'entitlement.ApproveClaim': ({ amount }) => amount.units,
  'entitlement.EnterBill': ({ amount }) => amount.units,
});

defineOrderItems({
  ClaimFor: ({ name, expense, date, cents, reason, bill }) => ({
    name,
    what: [
      t(`expense.${/** @type {import('./bill-form.js').Expense} */ (expense)}`),
      `, ${formatDay(date)}`,
      reason && el('small', t('claim.ruling', { reason })),
    ],
    cents,
    evidence: bill ? [() => read('ShowBill', { id: bill })] : [],
  }),
});
