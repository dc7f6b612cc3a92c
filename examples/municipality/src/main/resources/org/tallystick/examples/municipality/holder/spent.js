// A family's requests for school costs and its payments in shops, the newest first.
/** @import { Child, Claim, Content, Offer, Spending } from '../types.js' */
import { card, el, lines } from '../../parts.js';
import { formatUnits } from '../common/amounts.js';
import { claimLine } from '../common/claims.js';
import { formatMoment } from '../common/format.js';
import { isForShops, offerOfRight } from '../common/rights.js';
import { ask } from '../common/server.js';
import { badge, linkButton, row, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { currentFamily } from './family.js';

/** @typedef {Spending & {childName: string, offer: Offer}} Payment */

/** @returns {Promise<Content>} */
export async function drawSpent() {
  const { claims } = await ask('myRequests');
  const payments = currentFamily().children.flatMap(paymentsOf);
  payments.sort((left, right) => right.at.localeCompare(left.at));
  return [claims.length > 0 && claimsCard(claims), card(t('spent.payments'), lines(payments.map(paymentLine)))];
}

/** @param {Claim[]} claims the oldest first */
function claimsCard(claims) {
  return card(
    t('spent.claims'),
    lines(claims.toReversed().map(claimLine)),
    row(linkButton('holder/help', t('spent.disagree'))),
  );
}

/**
 * @param {Child} child
 * @returns {Payment[]}
 */
function paymentsOf(child) {
  return child.rights.filter(isForShops).flatMap((right) => {
    const offer = offerOfRight(right);
    return right.spent.map((spending) => ({ ...spending, childName: child.name, offer }));
  });
}

/** @param {Payment} payment */
function paymentLine({ shop, childName, at, offer, amount, refunded }) {
  return [
    spread([shop, el('small', `${childName}, ${formatMoment(at)}`)], el('b', formatUnits(offer, amount))),
    refunded > 0 && badge('good', t('spent.refunded', { amount: formatUnits(offer, refunded) })),
  ];
}
