// Without connection a till cannot see what is left on a card. It accepts small amounts from the cards that worked
// a short while ago, so that the most it can lose is known.
/** @import { Possible, Presented, SchemeId, SignedPass } from '../types.js' */
/** @import { Sale } from './outbox.js' */
import { accountOf } from '../../tallystick.js';
import { ensure } from '../common/errors.js';
import { sum } from '../common/sum.js';
import { MINUTE } from '../common/time.js';

/** The most that one sale without connection can be worth. */
export const MAX_OFFLINE_SALE_CENTS = 2_500;

/** The most that all sales in the outbox can be worth, for a further sale without connection. */
export const MAX_OFFLINE_TOTAL_CENTS = 25_000;

const RENEW_LIST_AFTER = 5 * MINUTE;
const DISTRUST_LIST_AFTER = 45 * MINUTE;

/** A list names a card by this many hexadecimal digits of its account, as TillEndpoints.workingCards does. */
const CARD_ID_DIGITS = 20;

/**
 * The limit of each card that worked in a scheme at some time, in Unix milliseconds.
 * @typedef {{at: number, cards: Record<string, number>}} CardList
 */

/**
 * @typedef {object} Surroundings
 * @property {(scheme: SchemeId) => Promise<CardList['cards']>} fetchCards
 * @property {(scheme: SchemeId) => number} centsPerUnit
 * @property {(pass: SignedPass) => Promise<boolean>} verifyPass
 * @property {() => number} now in Unix milliseconds
 */

/** Keeps the lists of working cards of one shop, and judges a scan by them. */
export class OfflineScanner {
  #storage;
  #prefix;
  #surroundings;

  /**
   * @param {Storage} storage
   * @param {string} prefix the beginning of all keys of this scanner in the storage
   * @param {Surroundings} surroundings
   */
  constructor(storage, prefix, surroundings) {
    this.#storage = storage;
    this.#prefix = prefix;
    this.#surroundings = surroundings;
  }

  /**
   * Fetches the lists that are due. A list that cannot be fetched stays as it was.
   * @param {SchemeId[]} schemes
   * @returns {Promise<void>}
   */
  async renewLists(schemes) {
    const { fetchCards, now } = this.#surroundings;
    const due = schemes.filter((scheme) => now() - this.#listOf(scheme).at > RENEW_LIST_AFTER);
    await Promise.allSettled(
      due.map(async (scheme) => {
        const list = { at: now(), cards: await fetchCards(scheme) };
        this.#storage.setItem(this.#prefix + scheme.name, JSON.stringify(list));
      }),
    );
  }

  /**
   * What the operation `scan` would answer, as far as the till can tell.
   * @param {Presented[]} presented
   * @param {Sale[]} unbooked all sales in the outbox
   * @returns {Promise<Possible[]>} at least one
   * @throws UnknownCode, OfflineLimit, or AlreadyBooked if a sale with the same card still waits
   */
  async scan(presented, unbooked) {
    const { centsPerUnit, verifyPass, now } = this.#surroundings;
    const atRisk = sum(unbooked.map((sale) => sale.cents));
    const maxCents = Math.min(MAX_OFFLINE_SALE_CENTS, MAX_OFFLINE_TOTAL_CENTS - atRisk);
    const waitingCards = unbooked.filter((sale) => !sale.reason).map((sale) => sale.call.pass.signer);

    const possible = [];
    for (const { scheme, key, pass } of presented) {
      const card = await accountOf(key);
      const list = this.#listOf(scheme);
      const cardLimit = list.cards[card.slice(0, CARD_ID_DIGITS)];
      if (!cardLimit) {
        continue;
      }
      const maxUnits = Math.floor(maxCents / centsPerUnit(scheme));
      ensure(now() - list.at < DISTRUST_LIST_AFTER && maxUnits > 0, 'OfflineLimit');
      ensure(!waitingCards.includes(card), 'AlreadyBooked');
      ensure(!pass || (await verifyPass(pass)), 'UnknownCode');
      const consented = pass?.statement.upTo ?? cardLimit;
      possible.push({ scheme, card, offline: true, units: Math.min(consented, maxUnits) });
    }
    ensure(possible.length > 0, 'UnknownCode');
    return possible;
  }

  /**
   * @param {SchemeId} scheme
   * @returns {CardList}
   */
  #listOf(scheme) {
    const stored = this.#storage.getItem(this.#prefix + scheme.name);
    return stored ? JSON.parse(stored) : { at: 0, cards: {} };
  }
}
