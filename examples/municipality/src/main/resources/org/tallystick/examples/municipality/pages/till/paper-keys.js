// Derives coupon and PIN card keys from their codes, as specified in PaperOperations.java.
/** @import { Key } from '../../tallystick.js' */
/** @import { ListedScheme, Quantity } from '../common/town.js' */
/** @import { Pay } from './types.js' */
import { listSchemes } from '../common/town.js';
import { keyOfCode, ownAccount, parseCode, write } from '../kit/kit.js';
import '../paper/texts.js';
import { randomNumber, shortlyFromNow, signPass } from './passes.js';

export const COUPON_KIND = 'B';
export const PIN_CARD_KIND = 'P';

/** The limit of `ScanCards`. */
const MAX_KEYS = 32;

/**
 * A card's code does not identify its schemes, so the point of sale tries the card's keys in the latest schemes.
 * @param {string} typed
 * @returns {Promise<Key[]>}
 */
export async function keysOfPinCard(typed) {
  const code = parseCode(typed);
  /** @param {ListedScheme} scheme */
  const isForShops = ({ offer }) => offer.trades.length > 0;
  const schemes = (await listSchemes()).filter(isForShops);
  const running = schemes.filter(({ hasEnded }) => !hasEnded);
  const latest = [...new Set([...running, ...schemes])].slice(0, MAX_KEYS);
  return Promise.all(latest.map(({ scheme }) => keyOfCode(code, scheme.name)));
}

/**
 * The card signs, and the town's PIN key co-signs if the PIN is correct.
 * @param {Key} card
 * @param {Quantity} amount
 * @param {string} pin
 * @returns {Promise<Pick<Pay, 'pass' | 'pin'>>}
 */
export async function consentOfPinCard(card, amount, pin) {
  const terms = { submitter: ownAccount(), amount, number: randomNumber(), validUntil: await shortlyFromNow() };
  const pass = await signPass(card, { mode: 'EXACT', ...terms });
  return { pass, pin: await write('CheckPin', { pass, pin }) };
}
