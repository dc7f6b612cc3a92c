// A shop's details: input form, read-only view and change history.
/** @import { Child } from '../../parts.js' */
/** @import { Address, SchemeName, Trade } from '../common/town.js' */
import { TRADES, addressText, tradeName } from '../common/words.js';
import {
  badge,
  beforeAndAfter,
  card,
  defineFieldFormats,
  el,
  facts,
  formatMoment,
  inputField,
  lines,
  link,
  pathInRole,
  read,
  selectField,
} from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {'WAITING' | 'TURNED_DOWN' | 'ADMITTED' | 'SUSPENDED' | 'REPLACED'} Standing */

/**
 * @typedef {object} Business
 * @property {string} name
 * @property {Address} address
 * @property {string} chamberNumber
 * @property {{holder: string, iban: string}} account
 * @property {Trade} trade
 */

/**
 * @typedef {object} ShopInScheme
 * @property {SchemeName} scheme
 * @property {string} title
 * @property {'NONE' | 'JOIN' | 'LEAVE'} wish
 * @property {boolean} admitted
 * @property {boolean} takesPart
 */

/**
 * As `ShopOperations.ShopView`.
 * @typedef {object} Shop
 * @property {string} account
 * @property {Business} business
 * @property {Standing} standing
 * @property {string} since
 * @property {boolean} isChanged
 * @property {ShopInScheme[]} schemes
 * @property {Business[]} awaited
 */

/** @typedef {{staff: {name: string}}} SignedBy */
/** @typedef {{business: Business, at: string, order?: {order: string, preparer: SignedBy, approver: SignedBy}}} Edition */

const MAX_NAME = 70;
const TONES = { WAITING: 'warn', TURNED_DOWN: 'bad', ADMITTED: 'good', SUSPENDED: 'bad', REPLACED: 'warn' };

defineFieldFormats({ 'Business.trade': tradeName, 'Business.iban': ibanText });

/**
 * @param {string} iban
 * @returns {string} in groups of four
 */
export function ibanText(iban) {
  return iban.replace(/(.{4})(?=.)/g, '$1 ');
}

/**
 * @param {Standing} standing
 * @returns {HTMLElement}
 */
export function standingBadge(standing) {
  return badge(TONES[standing], t(`standing.${standing}`));
}

/**
 * @param {ShopInScheme} inScheme
 * @returns {HTMLElement}
 */
export function schemeBadge({ wish, admitted, takesPart }) {
  if (admitted) {
    return takesPart ? badge('good', t('scheme.takesPart')) : badge('warn', t('scheme.hasLeft'));
  }
  return wish === 'JOIN' ? badge('warn', t('scheme.hasAsked')) : el('span.soft', t('scheme.isOutside'));
}

/**
 * The fields that `typedDetails` reads.
 * @param {Business} [shop] is filled in
 * @returns {Child}
 */
export function detailFields(shop) {
  const trades = Object.fromEntries(TRADES.map((trade) => [trade, tradeName(trade)]));
  return [
    inputField(t('details.name'), 'name', { value: shop?.name, maxlength: MAX_NAME }),
    selectField(t('field.Business.trade'), 'trade', trades, shop?.trade),
    el(
      'div.pair',
      inputField(t('field.Business.street'), 'street', { value: shop?.address.street }),
      inputField(t('field.Business.number'), 'number', { value: shop?.address.number }),
    ),
    el(
      'div.pair',
      inputField(t('field.Business.postcode'), 'postcode', { value: shop?.address.postcode }),
      inputField(t('field.Business.place'), 'place', { value: shop?.address.place }),
    ),
    inputField(t('details.chamberNumber'), 'chamberNumber', { value: shop?.chamberNumber, inputmode: 'numeric' }),
    inputField(t('field.Business.iban'), 'iban', { value: shop && ibanText(shop.account.iban) }),
    inputField(t('field.Business.holder'), 'accountHolder', { value: shop?.account.holder, maxlength: MAX_NAME }),
  ];
}

/**
 * @param {Record<string, string>} values of `detailFields`
 * @returns {object} a `ShopOperations.ShopDetails`
 */
export function typedDetails({ name, trade, street, number, postcode, place, chamberNumber, iban, accountHolder }) {
  return { name, address: { street, number, postcode, place }, chamberNumber, accountHolder, iban, trade };
}

/**
 * @param {Business} shop
 * @returns {HTMLElement}
 */
export function detailFacts(shop) {
  const list = facts(
    [t('field.Business.address'), addressText(shop.address)],
    [t('field.Business.trade'), tradeName(shop.trade)],
    [t('field.Business.chamberNumber'), shop.chamberNumber],
    [t('field.Business.iban'), ibanText(shop.account.iban)],
    [t('field.Business.holder'), shop.account.holder],
  );
  return el('div.shop-details', list);
}

/**
 * Changes awaiting approval, and all past changes. Staff also see who made them.
 * @param {Shop} shop
 * @returns {Promise<Child>}
 */
export async function changeCards({ account, business, awaited }) {
  /** @type {Edition[]} */
  const editions = await read('ShopHistory', { shop: account });
  const history = editions.map((edition, index) => editionLine(edition, editions[index + 1]));
  return [
    awaited.map((next) => card(t('history.awaited'), beforeAndAfter(business, next, 'Business'))),
    history.length > 0 && card(t('history.title'), lines(history)),
  ];
}

/**
 * @param {Edition} edition
 * @param {Edition} [before]
 */
function editionLine({ business, at, order }, before) {
  const signers = order && { preparer: order.preparer.staff.name, approver: order.approver.staff.name };
  return [
    el('p', el('b', before ? t('history.changed') : t('history.admitted')), ' · ', formatMoment(at)),
    order && el('p', link(pathInRole('order', { id: order.order }), t('history.by', signers))),
    before && beforeAndAfter(before.business, business, 'Business'),
  ];
}
