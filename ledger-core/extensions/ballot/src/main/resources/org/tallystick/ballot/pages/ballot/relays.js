// The browser client for a ledger's relays. It trusts only proofs, so a relay can withhold data but never forge it.
import { fromHex } from '../../js/client/bytes.js';
import { connect } from '../../js/client/client.js';
import { pause, readJson } from '../../js/client/connection.js';
import { LedgerError, check, checkProven } from '../../js/client/errors.js';
import { checkpointIn, readCheckpoint } from '../../js/client/genesis.js';
import { deriveCredential } from './codes.js';
import { readElection, toCompact } from './election.js';

/** @import { Client } from '../../js/client/client.js' */
/** @import { Proof, Trust } from '../../js/client/proofs.js' */
/** @import { Election } from './election.js' */
/** @import { SealedBallot } from './maker.js' */

/** @typedef {Proof & {value: any}} ProvenRow its `value` is null if the table has no such row */

/**
 * The rows `heads`, `terms` and `elections` of docs/features/polls.md.
 * @typedef {object} ProvenPoll
 * @property {any} head
 * @property {any} terms
 * @property {Election} [election] absent until it is fixed
 * @property {Proof} proof of the head
 */

/** @typedef {{number: number, tracker: string, at: string}} ProvenVote the ballot that counts for a credential */

/**
 * @typedef {object} Timeouts
 * @property {number} answer the response timeout, in milliseconds
 * @property {number} retry milliseconds between two rounds of sending a ballot
 */

const CONTRACT = 'poll';
const TIMEOUTS = { answer: 12_000, retry: 2_000 };
const ROUNDS = 3;
const MAX_RELAYS = 16;
const MAX_POLLS = 1_000;
const MAX_RESPONSE_BYTES = 1 << 20;
const POLL_ID = /^[1-9A-HJ-NP-Za-km-z]{14,32}$/;

/** Non-retryable rejections. They are unproven, so they count only if no relay contradicts them. */
const PERMANENT_REJECTIONS = ['NOT_OPEN_YET', 'CLOSED', 'CANCELLED', 'TOO_MANY_TRIES'];

/** @param {unknown} id */
const isPollId = (id) => typeof id === 'string' && POLL_ID.test(id);

/** @param {ProvenRow} row */
const exists = (row) => row.value !== null;

/**
 * @param {ProvenRow} row of a credential
 * @returns {ProvenVote | undefined}
 */
function voteIn({ value }) {
  return value?.vote ? { ...value.vote, tracker: toCompact(value.vote.tracker) } : undefined;
}

/** The relays of one ledger, with failover. The one that last responded correctly is tried first. */
export class Relays {
  #urls;
  #trust;
  #timeouts;
  #connect;

  /** @type {Map<string, Client>} by the URL of their relay */
  #clients = new Map();

  /** Shared by the clients, so that all relays must prove one branch. */
  #branch = {};

  /**
   * @param {string[]} urls each ends with `/relay`
   * @param {Trust & {chainId: string}} trust
   * @param {{timeouts?: Timeouts, connectTo?: typeof connect}} [ways]
   */
  constructor(urls, trust, { timeouts = TIMEOUTS, connectTo = connect } = {}) {
    this.#urls = [...new Set(urls)].slice(0, MAX_RELAYS);
    this.#trust = trust;
    this.#timeouts = timeouts;
    this.#connect = connectTo;
  }

  /**
   * Connects to a relay and the other relays that it advertises.
   * @param {string | URL} url which ends with `/relay`
   * @param {Trust & {chainId?: string}} [trust] without a trust file or a `chainId`, that relay's word is taken for it. The
   *   others must then prove from its checkpoint, so that former validators deceive no voter through one of them.
   * @param {{connectTo?: typeof connect}} [ways]
   * @throws {LedgerError} UNREACHABLE
   */
  static async around(url, trust = {}, { connectTo = connect } = {}) {
    const pinned = trust.chainId ?? (trust.trust && readCheckpoint(checkpointIn(trust.trust)).chainId);
    const [chainId, others] = await Promise.all([
      pinned ?? ask(`${url}/health/ready`, TIMEOUTS).then((health) => health.chainId),
      ask(`${url}/others`, TIMEOUTS).catch(() => undefined),
    ]);
    if (typeof chainId !== 'string') {
      throw new LedgerError('UNREACHABLE', `${url} names no ledger`);
    }
    const present = !pinned && others?.checkpoint ? { checkpoint: fromHex(others.checkpoint) } : {};
    return new Relays(
      [url, others?.relays ?? []].flat().map(String),
      { ...trust, chainId },
      { connectTo: (relay, options) => connectTo(relay, relay === String(url) ? options : { ...present, ...options }) },
    );
  }

  /**
   * The relays for a letter or a link, which anybody can forge. With one dishonest relay it could name a forged ledger,
   * in which the poll has another key. So its ledger and its recoveries count only if the first relay has them too.
   * @param {{chainId?: string, recoveries?: string[]}} letter
   * @returns {Promise<Relays>}
   * @throws {LedgerError} WRONG_CHAIN, or as `proveRow` does
   */
  async forLetter({ chainId = this.#trust.chainId, recoveries = [] }) {
    check(chainId === this.#trust.chainId, `${this.url} serves another ledger`, 'WRONG_CHAIN');
    if (recoveries.length === 0) {
      return this;
    }
    const first = this.#like([this.url], { ...this.#trust, acceptRecoveries: recoveries });
    const anyRow = await first.proveRow('heads', { poll: 'none' });
    return this.#like(this.#urls, { ...this.#trust, acceptRecoveries: anyRow.recoveries.map(({ id }) => id) });
  }

  /** The relay that last responded correctly. */
  get url() {
    return this.#urls[0];
  }

  /**
   * Lists the poll ids from all relays. They are unverified hints, so prove each one. Extra ids from relays after the
   * first are accepted only up to that relay's first fake id, so that it cannot keep the page busy.
   * @returns {Promise<string[]>}
   * @throws {LedgerError} UNREACHABLE
   */
  async listPolls() {
    const listAt = async (/** @type {string} */ url, /** @type {number} */ place) => {
      const { polls } = await ask(`${url}/polls`, this.#timeouts);
      return { place, polls: Array.isArray(polls) ? polls.slice(0, MAX_POLLS).filter(isPollId) : [] };
    };
    const isProved = (/** @type {string} */ poll) => this.proveRow('heads', { poll }).then(exists, () => false);
    /** @type {Set<string>} */
    const ids = new Set();
    for (const { place, polls } of await fulfilled(this.#urls.map(listAt))) {
      for (const poll of polls) {
        if (place > 0 && !ids.has(poll) && !(await isProved(poll))) {
          break;
        }
        ids.add(poll);
      }
    }
    return [...ids];
  }

  /**
   * Whether a poll is open and has started. An idle ledger's last block can be old, so any relay's clock is also
   * accepted. That is only a hint, but more reliable than a phone's clock.
   * @param {ProvenPoll} poll
   * @returns {Promise<boolean>}
   */
  async takesBallots({ head, terms, proof }) {
    const hasBegunAt = (/** @type {string} */ time) => Date.parse(time) >= Date.parse(terms.opens);
    const confirm = async (/** @type {string} */ url) =>
      hasBegunAt((await ask(`${url}/health/ready`, this.#timeouts)).time) || Promise.reject(new Error('not yet'));
    return head.phase === 'OPEN' && (hasBegunAt(proof.time) || Promise.any(this.#urls.map(confirm)).catch(() => false));
  }

  /**
   * A relay can give a valid proof of a stale state, so if the first response is insufficient, all others are queried.
   * @param {string} table of the contract `poll`
   * @param {unknown} key
   * @param {(row: ProvenRow) => boolean} [suffices] by default, that there is such a row
   * @returns {Promise<ProvenRow>} one that suffices, or else the newest
   * @throws {LedgerError} the first relay's problem, such as UNREACHABLE, BAD_PROOF or WRONG_CHAIN, if none has a proof
   */
  async proveRow(table, key, suffices = exists) {
    const [first, ...others] = this.#urls;
    /** @type {Promise<ProvenRow>[]} */
    const answers = [];
    const sufficientAt = async (/** @type {string} */ url) => {
      const reply = this.#proveAt(url, table, key);
      answers.push(reply);
      const row = await reply;
      checkProven(suffices(row), 'the row may be out of date');
      return { url, row };
    };
    try {
      const { url, row } = await sufficientAt(first).catch(() => Promise.any(others.map(sufficientAt)));
      this.#prefer(url);
      return row;
    } catch {
      return (await fulfilled(answers)).reduce((a, b) => (Number(b.height) > Number(a.height) ? b : a));
    }
  }

  /**
   * @param {string} poll its id
   * @returns {Promise<ProvenPoll | undefined>} undefined if the ledger has no such poll
   * @throws {LedgerError} as `proveRow` and `readElection` do
   */
  async provePoll(poll) {
    if (!isPollId(poll)) {
      return undefined;
    }
    const { value: head, ...proof } = await this.proveRow('heads', { poll }, ({ value }) => Boolean(value?.lastEvent));
    if (!head) {
      return undefined;
    }
    const [terms, fixed] = await Promise.all([
      this.#proveLasting('terms', poll),
      head.lastEvent && this.#proveLasting('elections', poll),
    ]);
    return { head, terms, proof, election: fixed ? await readElection(fromHex(fixed.json)) : undefined };
  }

  /**
   * Finds the poll that lists a code. Credentials differ per poll, and the code itself is never sent.
   * @param {string} code as `parseVoterCode` gives it
   * @returns {Promise<string | undefined>} its id
   * @throws {LedgerError} as `proveRow` does
   */
  async findPoll(code) {
    const first = this.#like([this.url], this.#trust); // if it has the code, unresponsive relays cause no delay
    return (await first.#search(code).catch(() => undefined)) ?? this.#search(code);
  }

  /** @param {string} code */
  async #search(code) {
    let present = Infinity; // so that all relays are queried once for the ledger height
    for (const poll of await this.listPolls()) {
      const { credential } = await deriveCredential(poll, code);
      const suffices = (/** @type {ProvenRow} */ row) => exists(row) || Number(row.height) >= present;
      const row = await this.proveRow('voters', { poll, credential }, suffices);
      if (exists(row)) {
        return poll;
      }
      present = Math.min(present, Number(row.height));
    }
    return undefined;
  }

  /**
   * Fetches and verifies a credential's on-chain state.
   * @param {ProvenPoll} poll whose election is fixed
   * @param {string} credential
   * @returns {Promise<{isListed: boolean, isCancelled: boolean, vote?: ProvenVote}>} not older than the poll's head
   * @throws {LedgerError} as `proveRow` does
   */
  async proveVoter({ head, proof }, credential) {
    const isCurrent = (/** @type {ProvenRow} */ row) => Number(row.height) >= Number(proof.height);
    const suffices = (/** @type {ProvenRow} */ row) => voteIn(row) !== undefined || isCurrent(row);
    const row = await this.proveRow('voters', { poll: head.poll, credential }, suffices);
    checkProven(suffices(row), 'the row of the credential is older than the head of the poll');
    return { isListed: exists(row), isCancelled: Boolean(row.value?.cancelled), vote: voteIn(row) };
  }

  /**
   * Sends the same bytes to one relay after another, until one proves that the credential has a ballot.
   * @param {string} poll its id
   * @param {SealedBallot} ballot
   * @returns {Promise<ProvenVote>} with another tracker than the ballot's if the credential was used before
   * @throws {LedgerError} NOT_OPEN_YET, CLOSED, CANCELLED or TOO_MANY_TRIES as reported by all responding relays; or
   *   UNCONFIRMED. The ballot may still count: call this again with the same one.
   */
  async cast(poll, { credential, bytes }) {
    for (let round = 0; round < ROUNDS; round++) {
      await pause(round * this.#timeouts.retry);
      const answers = new Set();
      for (const url of this.#urls) {
        const reply = await ask(`${url}/polls/${poll}/ballots`, this.#timeouts, bytes).catch(() => undefined);
        if (!reply) {
          continue;
        }
        answers.add(reply.reason);
        const row = await this.#proveAt(url, 'voters', { poll, credential }).catch(() => undefined);
        const vote = row && voteIn(row);
        if (vote) {
          this.#prefer(url);
          return vote;
        }
      }
      const [reason] = answers;
      if (answers.size === 1 && PERMANENT_REJECTIONS.includes(reason)) {
        throw new LedgerError(reason, 'the relays refuse the ballot');
      }
    }
    throw new LedgerError('UNCONFIRMED', 'no relay proves that the ledger has the ballot');
  }

  /**
   * Fetches and verifies an immutable row whose existence follows from the head.
   * @param {string} table
   * @param {string} poll
   */
  async #proveLasting(table, poll) {
    const row = await this.proveRow(table, { poll });
    checkProven(exists(row), `the row of ${table} is older than the head of the poll`);
    return row.value;
  }

  /**
   * @param {string} url
   * @param {string} table
   * @param {unknown} key
   * @returns {Promise<ProvenRow>}
   */
  #proveAt(url, table, key) {
    const prove = async () => {
      const client = this.#clients.get(url) ?? (await this.#connect(url, { ...this.#trust, branch: this.#branch }));
      this.#clients.set(url, client);
      return client.proveRow(CONTRACT, table, key);
    };
    return inTime(prove(), url, this.#timeouts);
  }

  /**
   * @param {string[]} urls
   * @param {Trust & {chainId: string}} trust
   */
  #like(urls, trust) {
    return new Relays(urls, trust, { timeouts: this.#timeouts, connectTo: this.#connect });
  }

  /** @param {string} url */
  #prefer(url) {
    this.#urls = [url, ...this.#urls.filter((other) => other !== url)];
  }
}

/**
 * @template T
 * @param {Promise<T>[]} promises at least one
 * @returns {Promise<T[]>} the values of those that succeed; if none does, it fails as the first did
 */
async function fulfilled(promises) {
  const results = await Promise.allSettled(promises);
  const values = results.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  return values.length > 0 ? values : [await promises[0]];
}

/**
 * @template T
 * @param {Promise<T>} work
 * @param {string} url
 * @param {Timeouts} timeouts
 * @returns {Promise<T>}
 */
function inTime(work, url, { answer }) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new LedgerError('UNREACHABLE', `${url} is silent`)), answer);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * A request that says nothing of its sender. It is a POST if it has a body.
 * @param {string} url
 * @param {Timeouts} timeouts
 * @param {Uint8Array<ArrayBuffer>} [body]
 * @returns {Promise<Record<string, any>>} the JSON of the response, whatever its status
 */
function ask(url, timeouts, body) {
  /** @type {RequestInit} */
  const options = { credentials: 'omit', cache: 'no-store', redirect: 'error', referrerPolicy: 'no-referrer' };
  const reply = fetch(url, { ...options, method: body ? 'POST' : 'GET', body })
    .then(async (response) => ({ ...(await readJson(response, MAX_RESPONSE_BYTES)) }))
    .catch((cause) => Promise.reject(new LedgerError('UNREACHABLE', `${url} does not respond`, { cause })));
  return inTime(reply, url, timeouts);
}
