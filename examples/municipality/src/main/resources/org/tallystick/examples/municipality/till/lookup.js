// Finds out what a customer can pay with a code: a phone's QR code, a phone's digits, a card or a coupon.
/** @import { Key } from '../../tallystick.js' */
/** @import { Possible, Presented } from '../types.js' */
import { CODE_KIND, keyOfCode, normalizeCode } from '../common/codes.js';
import { ensure, isUnreachable } from '../common/errors.js';
import { holdsPasses, parsePasses } from '../common/passes.js';
import { askQuickly } from '../common/server.js';
import { findScheme, town } from '../common/state.js';
import { scanOffline } from './shop.js';

/**
 * What is possible in one scheme, and the means to get the holder's consent: the `pass` in a QR code, the `printedKey`
 * of a card or coupon, or the `digits` by which the server finds the phone.
 * @typedef {Possible & Partial<Presented> & {printedKey?: Key, needsPin?: boolean, digits?: string}} PaymentOption
 */

const PHONE_DIGITS = /^\d{8}$/;
const CARD_OR_COUPON = new RegExp(`^[${CODE_KIND.card}${CODE_KIND.coupon}]\\w{19}$`);

/** The operation `scan` takes no more keys. */
const MAX_SCHEMES = 20;

/**
 * @param {string} text as it was scanned or typed
 * @returns {Promise<PaymentOption[]>} one for each scheme in which the shop could accept the code
 */
export async function lookUpCode(text) {
  const code = normalizeCode(text);
  if (PHONE_DIGITS.test(code)) {
    return lookUpDigits(code);
  }
  if (holdsPasses(text)) {
    const passes = await parsePasses(text, town.chainId, Date.now());
    const ofThisTown = passes.filter(({ scheme }) => findScheme(scheme));
    return lookUpKeys(ofThisTown, { needsPin: false });
  }
  ensure(CARD_OR_COUPON.test(code), 'UnknownCode');
  return lookUpKeys(await printedKeys(code), { needsPin: code.startsWith(CODE_KIND.card) });
}

/**
 * @param {string} digits
 * @returns {Promise<PaymentOption[]>}
 */
async function lookUpDigits(digits) {
  const possible = await askQuickly('scanDigits', { code: digits }).catch((error) => {
    ensure(!isUnreachable(error), 'NeedsConnection');
    throw error;
  });
  return possible.map((option) => ({ ...option, digits }));
}

/**
 * @param {(Presented & {printedKey?: Key})[]} presented
 * @param {{needsPin: boolean}} kind only the server can check a PIN
 * @returns {Promise<PaymentOption[]>}
 */
async function lookUpKeys(presented, { needsPin }) {
  const keys = presented.map(({ scheme, key }) => ({ scheme, key }));
  const possible = await askQuickly('scan', { keys, withPin: needsPin }).catch((error) => {
    if (!isUnreachable(error)) {
      throw error;
    }
    ensure(!needsPin, 'NeedsConnection');
    return scanOffline(presented);
  });
  return possible.map((option) => {
    const means = presented.find(({ scheme }) => scheme.name === option.scheme.name);
    return { ...means, ...option, needsPin };
  });
}

/**
 * A printed code does not name its schemes, so the till tries its key in those that end last.
 * @param {string} code
 */
function printedKeys(code) {
  const latest = town.schemes
    .toSorted((left, right) => right.terms.until.localeCompare(left.terms.until))
    .slice(0, MAX_SCHEMES);
  return Promise.all(
    latest.map(async ({ scheme }) => {
      const printedKey = await keyOfCode(code, scheme.name);
      return { scheme, key: printedKey.publicKey, printedKey };
    }),
  );
}
