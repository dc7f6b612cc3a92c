// The booked sales of a shop, the newest first, each with a way to refund it.
/** @import { BookedSale, Content } from '../types.js' */
import { card, el, lines, session } from '../../parts.js';
import { redraw } from '../router.js';
import { formatUnits, parseUnits } from '../common/amounts.js';
import { ensure } from '../common/errors.js';
import { formatMoment } from '../common/format.js';
import { form, unitsField } from '../common/forms.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { badge, disclosure, linkButton, row, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';

/** The operation `mySales` answers with at most this many. */
const PAGE_SIZE = 50;

/**
 * @param {Record<string, string>} parameters `skip` is the number of newer sales to leave out
 * @returns {Promise<Content>}
 */
export async function drawSales(parameters) {
  const skip = Number(parameters.skip ?? 0);
  const sales = await ask('mySales', { skip });
  return card(
    null,
    lines(sales.map(saleLine)),
    sales.length === PAGE_SIZE && row(linkButton(`till/sales?skip=${skip + PAGE_SIZE}`, t('sales.earlier'))),
  );
}

/** @param {BookedSale} sale */
function saleLine(sale) {
  const { purchase, at, refunded } = sale;
  const offer = offerOf(purchase.scheme);
  return [
    spread([offer.title, el('small', formatMoment(at))], el('b', formatUnits(offer, purchase.amount))),
    refunded > 0 && badge('warn', t('sales.refunded', { amount: formatUnits(offer, refunded) })),
    refunded < purchase.amount && disclosure(t('sales.refund'), refundForm(sale)),
  ];
}

/** @param {BookedSale} sale */
function refundForm({ card: account, number, purchase, refunded }) {
  const offer = offerOf(purchase.scheme);
  /** @param {Record<string, string>} values */
  const refund = async (values) => {
    const amount = parseUnits(offer, values.amount);
    ensure(amount, 'TooSmall');
    await session.client.call('entitlement', 'Refund', { payment: { card: account, number }, amount });
    await redraw(t('sales.refundDone'));
  };
  const field = unitsField(offer, 'amount', { units: purchase.amount - refunded });
  return form(field, { label: t('sales.giveBack'), run: refund });
}
