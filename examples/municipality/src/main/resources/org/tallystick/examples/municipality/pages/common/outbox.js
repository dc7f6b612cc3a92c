// A persistent outbox. Entries are stored until the server responds, so they survive lost connections and closed pages.
// Sending must be idempotent.

/**
 * @typedef {object} OutboxEntry
 * @property {string} id its key in the storage, by which entries are ordered
 * @property {string} [reason] why it was rejected; absent while it waits
 */

/** @typedef {{status: 'booked' | 'unknown'} | {status: 'refused', problem: {reason: string}}} Delivery */

/** The maximum number of entries per `sendWaiting` call. */
const MAX_BATCH = 10;

/**
 * One sender's entries that the server has not recorded yet.
 * @template {OutboxEntry} Entry
 * @template {Delivery} Outcome
 */
export class StoredOutbox {
  #storage;
  #prefix;
  #deliver;

  /** @type {Map<string, Promise<Outcome>>} the attempts in flight, by the id of their entry */
  #sending = new Map();

  /**
   * @param {Storage} storage
   * @param {string} prefix the beginning of all keys of this outbox in the storage
   * @param {(entry: Entry) => Promise<Outcome>} deliver never rejects
   */
  constructor(storage, prefix, deliver) {
    this.#storage = storage;
    this.#prefix = prefix;
    this.#deliver = deliver;
  }

  /**
   * Returns pending and rejected entries, sorted by name.
   * @returns {Entry[]}
   */
  entries() {
    return Object.entries(this.#storage)
      .filter(([key]) => key.startsWith(this.#prefix))
      .sort(([left], [right]) => (left < right ? -1 : 1))
      .map(([, json]) => JSON.parse(json));
  }

  /**
   * Saves an entry without sending it.
   * @param {string} name
   * @param {Omit<Entry, 'id'>} made
   * @returns {Entry}
   */
  save(name, made) {
    const entry = /** @type {Entry} */ ({ ...made, id: this.#prefix + name });
    this.#store(entry);
    return entry;
  }

  /** @param {Entry} entry */
  remove(entry) {
    this.#storage.removeItem(entry.id);
  }

  /**
   * Sends an entry, or joins the attempt in flight. A booked entry is removed; a rejected one remains with its reason.
   * @param {Entry} entry
   * @returns {Promise<Outcome>}
   */
  send(entry) {
    let attempt = this.#sending.get(entry.id);
    if (!attempt) {
      attempt = this.#attempt(entry).finally(() => this.#sending.delete(entry.id));
      this.#sending.set(entry.id, attempt);
    }
    return attempt;
  }

  /**
   * Sends the first entries that are neither rejected nor in flight.
   * @returns {Promise<number>} how many were sent, whatever their outcome
   */
  async sendWaiting() {
    const batch = this.entries()
      .filter((entry) => !entry.reason && !this.#sending.has(entry.id))
      .slice(0, MAX_BATCH);
    await Promise.allSettled(batch.map((entry) => this.send(entry)));
    return batch.length;
  }

  /**
   * @param {Entry} entry
   * @returns {Promise<Outcome>}
   */
  async #attempt(entry) {
    const outcome = await this.#deliver(entry);
    if (outcome.status === 'booked') {
      this.remove(entry);
    } else if (outcome.status === 'refused') {
      this.#store({ ...entry, reason: outcome.problem.reason });
    }
    return outcome;
  }

  /** @param {Entry} entry */
  #store(entry) {
    this.#storage.setItem(entry.id, JSON.stringify(entry));
  }
}
