// The part of a family's screen for people without a phone: a card with a PIN, or coupons for one use each.
// This browser makes the codes, and sends the server only their public keys.
/** @import { Child, Content, Right } from '../types.js' */
import { el, note } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { countsVisits, formatUnits, parseUnits } from '../common/amounts.js';
import { CODE_KIND, keyOfCode, newCode } from '../common/codes.js';
import { ensure } from '../common/errors.js';
import { firstNameOf, formatLastDay, formatList } from '../common/format.js';
import { buttons, form, inputField, unitsField } from '../common/forms.js';
import { hasEnded, isForShops, offerOfRight, schemeOfRight } from '../common/rights.js';
import { ask } from '../common/server.js';
import { town } from '../common/state.js';
import { codeBlock, disclosure, qrCode } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { showForPrinting } from './printing.js';

const SUGGESTED_CARD_CENTS = 15_000;
const SUGGESTED_COUPON_CENTS = 2_500;
const SUGGESTED_COUPONS = 3;

/** The operation `issueCoupons` takes no more. */
const MAX_COUPONS = 20;

/**
 * @param {Child} child
 * @returns {Content} nothing if the child has no right that a till could accept
 */
export function paperPart(child) {
  const rights = child.rights.filter((right) => isForShops(right) && !hasEnded(right));
  if (rights.length === 0) {
    return null;
  }
  const blockAll = { label: t('paper.block'), run: () => saveAndRedraw('blockPaper', { owner: rights[0].owner }) };
  return [
    el('h3', t('paper.title')),
    disclosure(t('paper.card'), cardForm(child, rights)),
    rights.map((right) => disclosure(t('paper.coupons', { scheme: offerOfRight(right).title }), couponForm(right))),
    rights.some((right) => right.papers > 0) && buttons(blockAll),
  ];
}

/**
 * One card pays in all schemes of a child, up to a limit in each.
 * @param {Child} child
 * @param {Right[]} rights
 */
function cardForm(child, rights) {
  const limitFields = rights.map((right, index) => {
    const offer = offerOfRight(right);
    const units = countsVisits(offer) ? right.left : Math.min(right.left, SUGGESTED_CARD_CENTS);
    return unitsField(offer, `limit${index}`, { units, label: offer.title });
  });

  /** @param {Record<string, string>} values */
  async function issueCard(values) {
    const code = newCode(CODE_KIND.card);
    const limits = rights.map((right, index) => parseUnits(offerOfRight(right), values[`limit${index}`]));
    const keys = await Promise.all(rights.map((right, index) => printedKey(code, right, limits[index])));
    const pin = await ask('issueCard', { keys });
    const schemes = formatList(rights.map((right) => offerOfRight(right).title));
    showTickets([await ticket(code, `${town.name} · ${firstNameOf(child)}`, schemes), pinTicket(pin)]);
  }

  return form([el('p.soft', t('paper.cardLimits')), limitFields], { label: t('paper.makeCard'), run: issueCard });
}

/** @param {Right} right */
function couponForm(right) {
  const offer = offerOfRight(right);
  const fields = [
    inputField(t('paper.couponCount'), 'count', { type: 'number', min: 1, max: MAX_COUPONS, value: SUGGESTED_COUPONS }),
    !countsVisits(offer) && unitsField(offer, 'amount', { units: SUGGESTED_COUPON_CENTS }),
  ];
  return form(fields, {
    label: t('paper.makeCoupons'),
    run: ({ count, amount }) => issueCoupons(right, Number(count), countsVisits(offer) ? 1 : parseUnits(offer, amount)),
  });
}

/**
 * @param {Right} right
 * @param {number} count
 * @param {number} units what each coupon is worth
 */
async function issueCoupons(right, count, units) {
  ensure(units > 0, 'TooSmall');
  ensure(units * count <= right.left, 'NotEnoughLeft');
  const codes = Array.from({ length: count }, () => newCode(CODE_KIND.coupon));
  const keys = await Promise.all(codes.map((code) => printedKey(code, right, units)));
  await ask('issueCoupons', { keys });

  const scheme = schemeOfRight(right);
  const title = `${scheme.offer.title}: ${formatUnits(scheme.offer, units)}`;
  const terms = t('paper.couponTerms', { lastDay: formatLastDay(scheme) });
  showTickets(await Promise.all(codes.map((code) => ticket(code, title, terms))));
}

/**
 * What the server learns of a code.
 * @param {string} code
 * @param {Right} right
 * @param {number} limit
 */
async function printedKey(code, { owner }, limit) {
  const { publicKey } = await keyOfCode(code, owner.scheme.name);
  return { owner, limit, key: publicKey };
}

/**
 * @param {string} code
 * @param {string} title
 * @param {string} smallPrint
 */
async function ticket(code, title, smallPrint) {
  return el('section.ticket', el('h2', title), await qrCode(code), codeBlock(code), el('small', smallPrint));
}

/** @param {string} pin */
function pinTicket(pin) {
  return el('section.ticket', el('h2', t('paper.pin')), codeBlock(pin), t('paper.keepPinApart'));
}

/** @param {HTMLElement[]} tickets */
function showTickets(tickets) {
  showForPrinting(el('div.screen', note('warn', t('paper.printNow'))), el('div.tiles', tickets));
}
