// Offline authorisation at the point of sale. Accepts small amounts from recently valid cards, which bounds the
// possible loss.
/** @import { Sale } from './outbox.js' */
/** @import { CardList, SignedPass, UsableCard } from './types.js' */
import { MINUTE, ensure, refuse, sum } from '../kit/kit.js';

/** The maximum value of one offline sale. */
export const MAX_OFFLINE_SALE_CENTS = 2_500;

/** The maximum total value of the outbox for accepting another offline sale. */
export const MAX_OFFLINE_TOTAL_CENTS = 25_000;

const RENEW_LISTS_AFTER = 5 * MINUTE;
const DISTRUST_LISTS_AFTER = 45 * MINUTE;

/** The number of hex digits of its account that identify a card in a list. */
const CARD_ID_DIGITS = 20;

/**
 * @typedef {object} Surroundings
 * @property {() => Promise<CardList[]>} fetchLists
 * @property {(pass: SignedPass) => Promise<boolean>} verifyPass
 * @property {() => number} now in Unix milliseconds
 */

/** Caches one shop's lists of valid cards, and checks scans against them. */
export class OfflineScanner {
  #storage;
  #place;
  #surroundings;

  /**
   * @param {Storage} storage
   * @param {string} place the key of the lists in the storage
   * @param {Surroundings} surroundings
   */
  constructor(storage, place, surroundings) {
    this.#storage = storage;
    this.#place = place;
    this.#surroundings = surroundings;
  }

  /**
   * Refreshes the lists if they are due. On failure, they are left unchanged.
   * @returns {Promise<void>}
   */
  async renewLists() {
    const { fetchLists, now } = this.#surroundings;
    const at = now();
    const lists = this.#age() > RENEW_LISTS_AFTER && (await fetchLists().catch(() => undefined));
    if (lists) {
      this.#storage.setItem(this.#place, JSON.stringify({ at, lists }));
    }
  }

  /**
   * Returns the scheme of a listed card, regardless of the list's age.
   * @param {string} card
   * @returns {Omit<CardList, 'cards'> | undefined}
   */
  schemeOf(card) {
    const list = this.#stored().lists.find(({ cards }) => cards.includes(card.slice(0, CARD_ID_DIGITS)));
    if (!list) {
      return undefined;
    }
    const { scheme, title, measure, price, offers } = list;
    return { scheme, title, measure, price, ...(offers && { offers }) };
  }

  /**
   * Approximates the response of `ScanCards` from local data.
   * @param {string} card
   * @param {SignedPass | undefined} pass of a phone's offline code
   * @param {Sale[]} unbooked all sales in the outbox
   * @returns {Promise<UsableCard>}
   * @throws NotOnOfflineList, OfflineLimit, or SaleStillWaits if a sale with the same card has not been sent
   */
  async scan(card, pass, unbooked) {
    const { verifyPass } = this.#surroundings;
    const scheme = this.schemeOf(card) ?? refuse('NotOnOfflineList');
    const atRisk = sum(unbooked.map((sale) => sale.cents));
    const offlineUnits = Math.floor(Math.min(MAX_OFFLINE_SALE_CENTS, MAX_OFFLINE_TOTAL_CENTS - atRisk) / scheme.price);
    ensure(this.#age() < DISTRUST_LISTS_AFTER && offlineUnits > 0, 'OfflineLimit');
    ensure(!unbooked.some((sale) => !sale.reason && sale.call.pass.signer === card), 'SaleStillWaits');
    const isGenuine = !pass || (pass.statement.amount.measure === scheme.measure && (await verifyPass(pass)));
    ensure(isGenuine, 'NotACodeForPaying');
    return { ...scheme, card, offlineUnits };
  }

  /** The age of the lists. Setting the clock back does not reduce it. */
  #age() {
    return Math.abs(this.#surroundings.now() - this.#stored().at);
  }

  /** @returns {{at: number, lists: CardList[]}} */
  #stored() {
    const stored = this.#storage.getItem(this.#place);
    return stored ? JSON.parse(stored) : { at: 0, lists: [] };
  }
}
