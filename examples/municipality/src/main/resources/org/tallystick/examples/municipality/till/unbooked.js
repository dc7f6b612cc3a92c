// The part of the till's screen that shows the outbox. A refused sale stays there until it is paid or reported.
/** @import { Sale } from './outbox.js' */
import { card, el, lines, live } from '../../parts.js';
import { redraw } from '../router.js';
import { formatUnits } from '../common/amounts.js';
import { formatMoment } from '../common/format.js';
import { buttons } from '../common/forms.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { badge, explain } from '../common/widgets.js';
import { reasonText, t } from '../texts/texts.js';
import { outbox } from './shop.js';

/** Enough of a card's account for an officer to find it. */
const REPORTED_CARD_DIGITS = 12;

/**
 * A live region, which is empty while all sales are booked.
 * @returns {Promise<HTMLElement>}
 */
export function unbookedCard() {
  return live(async () => {
    const sales = outbox().sales();
    return sales.length > 0 && card(t('unbooked.title'), lines(sales.map(saleLine)));
  });
}

/** @param {Sale} sale */
function saleLine(sale) {
  const description = el('p', describe(sale));
  if (!sale.reason) {
    return [description, badge('warn', t('unbooked.waits'))];
  }
  const remedies = buttons(
    { label: t('common.tryAgain'), run: () => retry(sale) },
    { label: t('unbooked.report'), run: () => report(sale) },
  );
  return [description, explain(sale), remedies];
}

/** @param {Sale} sale */
function describe({ call, code }) {
  const offer = offerOf(call.pass.statement.scheme);
  return [offer.title, formatUnits(offer, call.amount), code, formatMoment(call.soldAt)].filter(Boolean).join(', ');
}

/** @param {Sale} sale */
async function retry(sale) {
  const { status } = await outbox().send(sale);
  return status === 'paid' ? redraw(t('charge.paid', { sale: describe(sale) })) : t('unbooked.stillRefused');
}

/** @param {Sale} sale */
async function report(sale) {
  const text = t('unbooked.reportText', {
    sale: describe(sale),
    card: sale.call.pass.signer.slice(0, REPORTED_CARD_DIGITS),
    reason: reasonText(sale.reason) ?? String(sale.reason),
  });
  await ask('askQuestion', { text });
  outbox().remove(sale);
  await redraw(t('unbooked.reported'));
}
