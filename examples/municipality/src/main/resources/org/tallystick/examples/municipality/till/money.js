// What the town owes a shop, and what it has paid out.
/** @import { Content, Participation, Payout } from '../types.js' */
import { card, el, lines, table } from '../../parts.js';
import { formatEuros } from '../common/amounts.js';
import { formatDay } from '../common/format.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { badge, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { currentShop } from './shop.js';

/** The town pays by this day of each month. */
const PAYDAY = 5;

/** An hour at which the date is the same in the browser's time zone and in the town's. */
const NOON = 12;

/** @returns {Promise<Content>} */
export async function drawMoney() {
  const payouts = await ask('myPayouts');
  return [dueCard(), payouts.length > 0 && payoutsCard(payouts)];
}

function dueCard() {
  const { schemes, business } = currentShop();
  const promise = t('money.nextPayout', { day: formatDay(nextPayday()), iban: business.iban });
  return card(t('money.due'), lines(schemes.map(dueLine)), el('p.soft', promise));
}

function nextPayday() {
  const today = new Date();
  const month = today.getDate() > PAYDAY ? today.getMonth() + 1 : today.getMonth();
  return new Date(today.getFullYear(), month, PAYDAY, NOON);
}

/** @param {Participation} participation */
function dueLine({ scheme, admission, due }) {
  const warning = admission !== 'ADMITTED' && badge('warn', t('common.notAdmitted'));
  return spread([offerOf(scheme).title, ' ', warning], el('span.figure', formatEuros(due)));
}

/** @param {Payout[]} payouts */
function payoutsCard(payouts) {
  const title = t('money.payouts');
  const heads = [t('money.date'), t('money.scheme'), t('common.amount'), t('money.status')];
  const rows = payouts.map(({ execution, scheme, cents, settlement }) => [
    formatDay(execution),
    offerOf(scheme).title,
    formatEuros(cents),
    settlementBadge(settlement),
  ]);
  return card(title, table(title, heads, rows));
}

/** @param {Payout['settlement']} settlement */
function settlementBadge(settlement) {
  switch (settlement) {
    case 'ORDERED':
      return badge('warn', t('money.ordered'));
    case 'DEBITED':
      return badge('good', t('common.paid'));
    case 'RETURNED':
      return badge('bad', t('money.returned'));
  }
}
