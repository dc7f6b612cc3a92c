// The ledger books a sale only with a pass that the holder's key has signed. These are the ways to get one.
/** @import { SignedPass } from '../types.js' */
/** @import { PaymentOption } from './lookup.js' */
import { fill, note } from '../../parts.js';
import { ensure, refuse } from '../common/errors.js';
import { signPass } from '../common/keys.js';
import { ask } from '../common/server.js';
import { MINUTE, SECOND, pause } from '../common/time.js';
import { t } from '../texts/texts.js';
import { currentShop } from './shop.js';

const TIME_TO_CONFIRM = 2 * MINUTE;
const POLL_INTERVAL = 0.4 * SECOND;

/** The ledger books each number of a key once. All passes of a coupon have this one, so a coupon works once. */
const COUPON_NUMBER = 0;

/**
 * The holder's consent to an amount.
 * @param {PaymentOption} option
 * @param {number} amount in the units of the scheme
 * @param {string | undefined} pin as the customer typed it, for a card
 * @param {HTMLElement} hint tells the cashier when the customer has to act; once it leaves the page, the till gives up
 * @returns {Promise<SignedPass>}
 * @throws HolderDeclined, WrongPin or another refusal of the server
 */
export async function obtainConsent(option, amount, pin, hint) {
  if (option.pass && amount <= option.pass.statement.upTo) {
    return option.pass;
  }
  if (option.printedKey) {
    return signWithPaper(option, amount, pin);
  }
  fill(hint, note('warn', t('charge.confirmOnPhone')));
  try {
    return await askPhone(option, amount, () => hint.isConnected);
  } finally {
    fill(hint);
  }
}

/**
 * Signs with the key of a coupon or card. A card also needs the office's signature, which the right PIN obtains.
 * @param {PaymentOption} option
 * @param {number} amount
 * @param {string} [pin]
 * @returns {Promise<SignedPass>}
 */
export async function signWithPaper({ scheme, card, key, printedKey, needsPin }, amount, pin) {
  ensure(printedKey, 'UnknownCode');
  const number = needsPin ? Date.now() : COUPON_NUMBER;
  const pass = await signPass(printedKey, { scheme, submitter: currentShop().id, upTo: amount, number }, card);
  if (needsPin) {
    pass.signatures.push(await ask('checkPin', { key, pass: pass.statement, pin }));
  }
  return pass;
}

/**
 * The server shows the request on the phone for as long as the till repeats it.
 * @param {PaymentOption} option
 * @param {number} amount
 * @param {() => boolean} isStillWanted
 * @returns {Promise<SignedPass>}
 */
async function askPhone({ scheme, card, digits, pass }, amount, isStillWanted) {
  const request = { card: { scheme, account: card }, seen: digits ?? pass?.statement.number, amount };
  const deadline = Date.now() + TIME_TO_CONFIRM;
  while (Date.now() < deadline && isStillWanted()) {
    const consent = await ask('askHolder', request);
    if (consent) {
      return consent;
    }
    await pause(POLL_INTERVAL);
  }
  return refuse('HolderDeclined');
}
