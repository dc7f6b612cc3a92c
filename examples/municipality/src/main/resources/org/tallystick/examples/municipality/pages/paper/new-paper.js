// Issues coupons and PIN cards. The browser generates and prints the codes, which become valid after four-eyes
// approval.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme, Quantity } from '../common/town.js' */
import { signStatement } from '../../tallystick.js';
import { town } from '../common/town.js';
import { quantityText } from '../common/words.js';
import { qrPicture } from '../common/qr-picture.js';
import {
  DAY,
  codeBlock,
  el,
  ensure,
  form,
  formatDecimal,
  formatList,
  inputField,
  keyOfCode,
  moneyField,
  newCode,
  note,
  parseCents,
  read,
  session,
  showForPrinting,
  ticket,
  waitsForColleague,
  write,
} from '../kit/kit.js';
import { couponMark } from './paper-list.js';
import { t } from './texts.js';

/** @typedef {{id: string, free: Quantity, listed: ListedScheme}} TillRight */

const COUPON_KIND = 'B';
const CARD_KIND = 'P';

/** The limit of `IssueCoupons`. */
const MAX_COUPONS = 20;

/** One day longer than the order can remain pending. */
const POSSESSION_TERM = 15 * DAY;

const SUGGESTED = { coupons: 3, couponCents: 2_500, cardCents: 15_000, dailyCents: 10_000, dailyUses: 1 };

/**
 * An input for money or visits; read it with `typedQuantity`.
 * @param {string} label
 * @param {string} name
 * @param {Quantity} suggested
 * @returns {HTMLElement}
 */
export function quantityField(label, name, { measure, units }) {
  return measure === 'USES'
    ? inputField(t('unit.uses', { label }), name, { type: 'number', min: 0, value: units })
    : moneyField(t('unit.euros', { label }), name, { value: formatDecimal(units) });
}

/**
 * @param {string} typed
 * @param {Quantity} like has the measure
 * @returns {Quantity}
 */
export function typedQuantity(typed, { measure }) {
  return { measure, units: measure === 'USES' ? Number(typed) : parseCents(typed) };
}

/**
 * @param {TillRight} right
 * @returns {Child}
 */
export function couponForm(right) {
  const { free, listed } = right;
  const suggested = { ...free, units: free.measure === 'USES' ? 1 : SUGGESTED.couponCents };
  const fields = [
    el('p.soft', t('new.free', { free: quantityText(free) })),
    el(
      'div.pair',
      inputField(t('new.count'), 'count', { type: 'number', min: 1, max: MAX_COUPONS, value: SUGGESTED.coupons }),
      quantityField(t('new.each'), 'value', suggested),
    ),
  ];
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    const value = typedQuantity(values.value, free);
    const codes = Array.from({ length: Number(values.count) }, () => newCode(COUPON_KIND));
    const keys = await Promise.all(codes.map((code) => possession(code, right, 'COUPON')));
    await write('IssueCoupons', { keys, value });
    const heading = `${listed.offer.title}: ${quantityText(value)}`;
    const terms = t('ticket.coupon', { last: listed.last });
    show(codes.map((code, index) => printed(heading, code, [terms, couponMark(keys[index].signer)].join(' '))));
  };
  return form(fields, { label: t('new.makeCoupons'), run });
}

/**
 * A single card covers all of a person's entitlements for which an amount is entered.
 * @param {string} holder the person's name
 * @param {TillRight[]} rights the entitlements; `free` includes the balance of any earlier card
 * @returns {Child}
 */
export function cardForm(holder, rights) {
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    const code = newCode(CARD_KIND);
    const chosen = rights
      .map((right, index) => ({
        right,
        value: typedQuantity(values[`value${index}`], right.free),
        daily: typedQuantity(values[`daily${index}`], right.free),
      }))
      .filter(({ value }) => value.units > 0);
    ensure(chosen.length > 0, 'BadPaperAmount');
    const shares = await Promise.all(
      chosen.map(async ({ right, value, daily }) => ({ key: await possession(code, right, 'CARD'), value, daily })),
    );
    await write('IssuePinCard', { shares });
    const terms = t('ticket.card', { schemes: formatList(chosen.map(({ right }) => right.listed.offer.title)) });
    show([printed(t('ticket.cardOf', { name: holder.split(' ')[0] }), code, terms)], t('new.pinFollows'));
  };
  return form([el('p.soft', t('new.cardExplained')), rights.map(shareFields)], { label: t('new.makeCard'), run });
}

/**
 * @param {TillRight} right
 * @param {number} index
 */
function shareFields({ free, listed }, index) {
  const isUses = free.measure === 'USES';
  const value = { ...free, units: isUses ? free.units : Math.min(free.units, SUGGESTED.cardCents) };
  const dailyCents = Math.min(SUGGESTED.dailyCents, listed.plan?.terms.each ?? 0);
  const daily = { ...free, units: isUses ? SUGGESTED.dailyUses : dailyCents };
  return el(
    'fieldset',
    el('legend', listed.offer.title),
    el('p.soft', t('new.free', { free: quantityText(free) })),
    el(
      'div.pair',
      quantityField(t('new.onCard'), `value${index}`, value),
      quantityField(t('new.daily'), `daily${index}`, daily),
    ),
  );
}

/**
 * A proof of possession that binds a code's key to an entitlement.
 * @param {string} code
 * @param {TillRight} right
 * @param {'CARD' | 'COUPON'} medium
 */
async function possession(code, { id, listed }, medium) {
  const { client } = session;
  const key = await keyOfCode(code, medium === 'CARD' ? listed.scheme.name : '');
  const { now } = await read('AboutKit');
  const validUntil = new Date(Date.parse(now) + POSSESSION_TERM).toISOString();
  const fields = { right: id, medium, number: '-1', validUntil };
  return signStatement(client.chainId, await client.schema('entitlement'), 'Possession', fields, [key]);
}

/**
 * @param {string} heading
 * @param {string} code
 * @param {string} terms
 */
function printed(heading, code, terms) {
  return ticket(heading, el('p', town.name), qrPicture(code), codeBlock(code), el('small', terms));
}

/**
 * @param {HTMLElement[]} tickets
 * @param {string} [hint]
 */
function show(tickets, hint) {
  showForPrinting(
    el('div.screen', note('warn', el('b', t('new.printNow')), ' ', hint), waitsForColleague()),
    el('div.paper-sheet', tickets),
  );
}
