// A till saves each sale before it sends it, and keeps it until the ledger has answered.
// So a sale survives a lost connection and a closed page. Sending it twice is harmless: a pass pays only once.
/** @import { Booking, Pay } from './types.js' */

/**
 * @typedef {object} Sale
 * @property {string} id its key in the storage
 * @property {Pay} call
 * @property {string} at when it was made
 * @property {string} title of its scheme
 * @property {number} cents what the shop loses if it is never booked
 * @property {string} [code] of the coupon, if the sale comes from a paper list
 * @property {string} [reason] why the ledger refused it; absent while it waits
 */

/** @typedef {{reason: string, revert?: {value?: any}}} Refusal */

/** @typedef {{status: 'booked', booking: Booking} | {status: 'unknown'} | {status: 'refused', problem: Refusal}} Outcome */

/** The most sales that one call of `sendWaiting` starts to send. */
const MAX_BATCH = 10;

/** Refusals before any contract has run, which sending again does not mend. */
const FINAL_REASONS = ['NOT_ADMITTED', 'MALFORMED'];

/** The sales of one shop that the ledger has not booked. */
export class Outbox {
  #storage;
  #prefix;
  #pay;

  /** @type {Map<string, Promise<Outcome>>} the attempts under way, by the id of their sale */
  #sending = new Map();

  /**
   * @param {Storage} storage
   * @param {string} prefix the beginning of all keys of this outbox in the storage
   * @param {(call: Pay) => Promise<Booking>} pay resolves when the ledger has booked the call
   */
  constructor(storage, prefix, pay) {
    this.#storage = storage;
    this.#prefix = prefix;
    this.#pay = pay;
  }

  /**
   * The sales that wait and those that were refused, the oldest first.
   * @returns {Sale[]}
   */
  sales() {
    return Object.entries(this.#storage)
      .filter(([key]) => key.startsWith(this.#prefix))
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .map(([, json]) => JSON.parse(json));
  }

  /**
   * Saves a sale without sending it.
   * @param {Omit<Sale, 'id'>} made
   * @returns {Sale}
   */
  add(made) {
    const sale = { ...made, id: `${this.#prefix}${made.at} ${made.call.pass.signer}` };
    this.#store(sale);
    return sale;
  }

  /** @param {Sale} sale */
  remove(sale) {
    this.#storage.removeItem(sale.id);
  }

  /**
   * Sends a sale, or joins the attempt that is under way. A booked sale leaves the outbox, and a refused one stays with
   * its reason.
   * @param {Sale} sale
   * @returns {Promise<Outcome>}
   */
  send(sale) {
    let attempt = this.#sending.get(sale.id);
    if (!attempt) {
      attempt = this.#attempt(sale).finally(() => this.#sending.delete(sale.id));
      this.#sending.set(sale.id, attempt);
    }
    return attempt;
  }

  /**
   * Sends the oldest sales that are neither refused nor under way.
   * @returns {Promise<number>} how many were sent, whatever their outcome
   */
  async sendWaiting() {
    const batch = this.sales()
      .filter((sale) => !sale.reason && !this.#sending.has(sale.id))
      .slice(0, MAX_BATCH);
    await Promise.allSettled(batch.map((sale) => this.send(sale)));
    return batch.length;
  }

  /**
   * @param {Sale} sale
   * @returns {Promise<Outcome>}
   */
  async #attempt(sale) {
    /** @type {Outcome} */
    const outcome = await this.#pay(sale.call).then(
      (booking) => ({ status: 'booked', booking }),
      (problem) => outcomeOfProblem(problem, sale),
    );
    if (outcome.status === 'booked') {
      this.remove(sale);
    } else if (outcome.status === 'refused') {
      this.#store({ ...sale, reason: outcome.problem.reason });
    }
    return outcome;
  }

  /** @param {Sale} sale */
  #store(sale) {
    this.#storage.setItem(sale.id, JSON.stringify(sale));
  }
}

/**
 * A booking is an earlier attempt whose answer was lost if it has the very time of this sale. An exact pass has no
 * time, and needs none: its number was drawn for this sale, so no customer can show it twice.
 * @param {Refusal} problem
 * @param {Sale} sale
 * @returns {Outcome}
 */
function outcomeOfProblem(problem, { call }) {
  const earlier = problem.reason === 'AlreadyBooked' && problem.revert?.value;
  if (earlier && (!call.soldAt || Date.parse(earlier.at) === Date.parse(call.soldAt))) {
    return { status: 'booked', booking: earlier.booking };
  }
  const isFinal = problem.revert || FINAL_REASONS.includes(problem.reason);
  return isFinal ? { status: 'refused', problem } : { status: 'unknown' };
}
