// What each child has left, with the ways to use it.
/** @import { Child, Content, Right } from '../types.js' */
import { card, el, lines, live } from '../../parts.js';
import { formatUnits } from '../common/amounts.js';
import { formatLastDay, formatList } from '../common/format.js';
import { hasEnded, isForShops, isUsable, schemeOfRight } from '../common/rights.js';
import { ask } from '../common/server.js';
import { badge, linkButton, primaryLinkButton, row, spread } from '../common/widgets.js';
import { TRADES } from '../texts/labels.js';
import { t } from '../texts/texts.js';

/** @returns {Promise<Content>} */
export function drawCredit() {
  return live(async () => {
    const { children } = await ask('myFamily');
    return children.map(childCard);
  });
}

/**
 * The way back to this screen.
 * @returns {HTMLElement}
 */
export function backToCredit() {
  return row(linkButton('holder/', t('credit.back')));
}

/**
 * @param {Child} child
 * @param {number} index
 */
function childCard({ name, rights }, index) {
  const usable = rights.filter(isUsable);
  const canPay = usable.some(isForShops);
  const canClaim = usable.some((right) => !isForShops(right));
  return card(
    name,
    lines(rights.filter((right) => !hasEnded(right)).map(rightLine)),
    row(
      canPay && primaryLinkButton(`holder/pay?child=${index}`, t('pay.title')),
      canClaim && linkButton(`holder/costs?child=${index}`, t('costs.title')),
    ),
  );
}

/** @param {Right} right */
function rightLine(right) {
  const scheme = schemeOfRight(right);
  const { offer } = scheme;
  const purpose = isForShops(right) ? formatList(offer.trades.map((trade) => TRADES[trade])) : t('credit.schoolCosts');
  return [
    spread(el('b', offer.title), el('span.figure', formatUnits(offer, right.left))),
    el('small', t('credit.terms', { purpose, lastDay: formatLastDay(scheme) })),
    obstacleBadge(right),
  ];
}

/** @param {Right} right */
function obstacleBadge(right) {
  if (!right.active) {
    return badge('bad', t('credit.blocked'));
  }
  return schemeOfRight(right).state !== 'ACTIVE' && badge('warn', t('credit.stopped'));
}
