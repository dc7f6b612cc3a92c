// Payees that owe repayments: the officer books their transfer, or writes off the claim.
/** @import { Child } from '../../parts.js' */
/** @import { Owed } from './rows.js' */
import {
  card,
  disclosure,
  el,
  form,
  formatDecimal,
  inputField,
  moneyField,
  parseCents,
  pastDayField,
  saveAndRedraw,
  textArea,
} from '../kit/kit.js';
import { nameOf } from './rows.js';
import { t } from './texts.js';

/**
 * @param {Owed[]} lines
 * @returns {Child}
 */
export function claimsCard(lines) {
  return lines.length > 0 && card(t('claims.title'), el('p.soft', t('claims.explained')), lines.map(claim));
}

/** @param {Owed} line */
function claim({ payee, creditor, title, repayable }) {
  const fields = [
    moneyField(t('payee.amount'), 'cents', { value: formatDecimal(repayable) }),
    pastDayField(t('claims.day'), 'day'),
    inputField(t('claims.reference'), 'bankReference', { maxlength: 35 }),
  ];
  return disclosure(
    t('claims.owes', { name: nameOf(creditor), title, cents: repayable }),
    form(fields, {
      label: t('claims.repay'),
      run: (values) => saveAndRedraw('BookRepayment', { ...values, payee, cents: parseCents(values.cents) }),
    }),
    form(textArea(t('bank.explanation'), 'explanation', { maxLength: 500 }), {
      label: t('claims.writeOff'),
      run: ({ explanation }) => saveAndRedraw('WriteOffClaims', { payee, explanation }),
    }),
  );
}
