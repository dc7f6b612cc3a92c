// Resolves a customer's code to a payment method: a phone's QR code, digits or offline code, a card or a coupon.
/** @import { Key } from '../../tallystick.js' */
/** @import { PassOffer } from '../common/town.js' */
/** @import { SignedPass, UsableCard } from './types.js' */
import { ensure, isUnreachable, keyOfCode, normalizeCode, quickly, read, refuse, settings } from '../kit/kit.js';
import { offlineScanner, outbox } from './booking.js';
import { parseOfflinePass } from './offline-pass.js';
import { COUPON_KIND, PIN_CARD_KIND, keysOfPinCard } from './paper-keys.js';

/**
 * A card that can pay, with one means to get the beneficiary's consent: the `phoneCode` by which the server finds the phone,
 * the `pass` of an offline code, or the key of a `coupon` or `pinCard`.
 * @typedef {UsableCard & {phoneCode?: string, pass?: SignedPass, coupon?: Key, pinCard?: Key,
 *   offer?: PassOffer}} PaymentOption
 */

const PHONE_CODE = /^(\d{8}|TS1[\dA-F]{32})$/;

/**
 * @param {string} text as it was scanned or typed
 * @returns {Promise<PaymentOption[]>} one for each scheme in which the shop can accept the code; at least one
 */
export async function lookUpCode(text) {
  const code = normalizeCode(text);
  if (PHONE_CODE.test(code)) {
    const cards = await onlyOnline(read('ScanPhone', { code }));
    return cards.map((card) => ({ ...card, phoneCode: code }));
  }
  const pass = await parseOfflinePass(text, settings.chainId, Date.now());
  if (pass) {
    return [{ ...(await scanCard(pass.signer, pass)), pass }];
  }
  if (code.startsWith(COUPON_KIND)) {
    const coupon = await keyOfCode(code);
    return [{ ...(await scanCard(coupon.account)), coupon }];
  }
  ensure(code.startsWith(PIN_CARD_KIND), 'NotACodeForPaying');
  return onlyOnline(lookUpPinCard(code));
}

/**
 * @template {UsableCard} Found
 * @param {Promise<Found[]>} request
 * @returns {Promise<Found[]>}
 */
function onlyOnline(request) {
  return quickly(request).catch((error) => {
    if (isUnreachable(error)) {
      refuse('NeedsConnection');
    }
    throw error;
  });
}

/**
 * @param {string} card
 * @param {SignedPass} [pass]
 * @returns {Promise<UsableCard>}
 */
async function scanCard(card, pass) {
  try {
    const [usable] = await quickly(read('ScanCards', { cards: [card] }));
    return usable;
  } catch (error) {
    if (!isUnreachable(error)) {
      throw error;
    }
    return offlineScanner().scan(card, pass, outbox().sales());
  }
}

/**
 * @param {string} code
 * @returns {Promise<PaymentOption[]>}
 */
async function lookUpPinCard(code) {
  const keys = await keysOfPinCard(code);
  /** @type {UsableCard[]} */
  const cards = await read('ScanCards', { cards: keys.map((key) => key.account) });
  return cards.map((card) => ({ ...card, pinCard: keys.find((key) => key.account === card.card) }));
}
