// A shop's recorded sales, newest first.
/** @import { Child } from '../../parts.js' */
/** @import { SaleLine } from './types.js' */
import { quantityText } from '../common/words.js';
import {
  badge,
  card,
  el,
  formatDay,
  formatMoment,
  lines,
  link,
  linkButton,
  pathTo,
  read,
  row,
  spread,
} from '../kit/kit.js';
import { pathOfSale, refundedText } from './sale.js';
import { t } from './texts.js';

/**
 * @param {Record<string, string>} parameters `day` leaves out other days; `before` is the number after the first sale
 * @returns {Promise<Child>}
 */
export async function drawSales({ day, before }) {
  /** @type {{sales: SaleLine[], next?: number}} */
  const { sales, next } = await read('ListSales', { day, before });
  const earlier = pathTo('till/sales', { day, before: next });
  return [
    row(linkButton('till/totals', t('totals.title'))),
    card(
      day ? formatDay(day) : null,
      lines(sales.map(saleLine), t('sales.none')),
      next !== undefined && row(linkButton(earlier, t('sales.earlier'))),
    ),
  ];
}

/** @param {SaleLine} sale */
function saleLine(sale) {
  const name = link(pathOfSale(sale.payment), t('sale.numbered', { serial: sale.serial }));
  return [
    spread([name, el('small', `${sale.title}, ${formatMoment(sale.at)}`)], el('b', quantityText(sale.amount))),
    sale.booking !== 'PAID' && badge('warn', t(`booking.${sale.booking}`)),
    sale.refunded > 0 && badge('warn', t('sales.refunded', { amount: refundedText(sale) })),
  ];
}
