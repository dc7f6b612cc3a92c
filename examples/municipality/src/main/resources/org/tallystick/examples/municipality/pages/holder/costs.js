// Requests reimbursement of school costs from the town.
/** @import { Child } from '../../parts.js' */
/** @import { OwnMember, OwnRight } from './phone.js' */
import { card, checkbox, el, ensure, redraw, write } from '../kit/kit.js';
import { billForm, requestHash } from '../requests/bill-form.js';
import { backToCredit } from './credit.js';
import { currentFamily, isForShops, isUsable, memberAt, signWithRight } from './phone.js';
import { t } from './texts.js';

/**
 * @param {Record<string, string>} parameters `member` is the index of the member
 * @returns {Child}
 */
export function drawCosts(parameters) {
  const member = memberAt(parameters.member);
  ensure(currentFamily().ibanEnd, 'NoIban');
  const rights = member.rights.filter((right) => isUsable(right) && !isForShops(right));
  return [rights.map((right) => claimCard(member, right)), backToCredit()];
}

/**
 * @param {OwnMember} member
 * @param {OwnRight} right
 */
function claimCard(member, right) {
  const balance = { left: right.free.units, ibanEnd: currentFamily().ibanEnd ?? '' };
  const isMyAccount = checkbox(t('costs.isMyAccount'), 'isMyAccount');
  return card(
    `${right.offer.title}: ${member.name}`,
    el('p', t('costs.balance', balance)),
    isMyAccount,
    billForm(right.offer.form === 'BILLS', async (terms, photo) => {
      const request = await requestHash(terms, right.id, photo);
      const amount = { measure: 'MONEY', units: terms.cents };
      const deed = { _type: 'Claim', request, product: { name: 'SCHOOL' }, amount };
      const claim = await signWithRight(right, 'Instruction', { deed });
      const confirmedIbanEnd = isMyAccount.querySelector('input')?.checked ? balance.ibanEnd : undefined;
      await write('ClaimCosts', { terms, photo, claim, confirmedIbanEnd });
      await redraw(t('costs.received'), 'holder/spent');
    }),
  );
}
