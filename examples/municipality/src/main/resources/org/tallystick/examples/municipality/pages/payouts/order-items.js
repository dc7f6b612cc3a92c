// The rows of the orders that pay, or book what the bank has done.
import { el } from '../kit/kit.js';
import { defineCallAmounts, defineOrderItems } from '../kit/oversight.js';
import { printedIban } from './rows.js';
import { t } from './texts.js';

const KINDS = /** @type {const} */ (['pays', 'first', 'DEBITED', 'RETURNED', 'REJECTED', 'repaid', 'writtenOff']);

defineCallAmounts({
  'entitlement.PayOut': ({ amount }) => amount,
  'entitlement.Repay': ({ amount }) => amount,
  'entitlement.WriteOff': ({ amount }) => amount,
});

for (const kind of KINDS) {
  /** @param {Record<string, any>} values the auditor's node does not know a family's name or account */
  const toItem = ({ name, pseudonym, title, iban, holder, cents }) => ({
    name: name || t('item.unnamed', { pseudonym }),
    what: [t(`item.${kind}`, { title }), iban && el('small', `${printedIban(iban)}, ${holder}`)],
    cents,
  });
  defineOrderItems({ [`payouts.${kind}`]: toItem, [`payouts.${kind}.unnamed`]: toItem });
}
