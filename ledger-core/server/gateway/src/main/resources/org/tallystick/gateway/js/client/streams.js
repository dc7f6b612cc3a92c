// A server-sent events client that resumes after disconnects and falls back to polling.
import { MAX_RESPONSE_BYTES, isTransient, notFromGateway, pause, queryString } from './connection.js';
import { LedgerError, check } from './errors.js';
import { copyOptions } from './objects.js';

/** @import { Connection } from './connection.js' */

/**
 * @typedef {object} StreamOptions
 * @property {string | number} [from] last handled position, list position or height; default: the next block
 * @property {string} [contract] only the messages of this contract
 * @property {string} [name] only this event or table
 * @property {AbortSignal} [signal] aborts the stream
 * @property {(connected: boolean, error?: LedgerError) => void} [onConnection]
 * @property {(position: string) => void} [onPosition] gets a position to resume from, also while no message matches
 * @property {number} [patience] how long to wait for a node that is in sync but lacks the position, in milliseconds
 */

/** @typedef {'blocks' | 'events' | 'rows'} StreamKind */
/** @typedef {{data: any, position: string}} StreamMessage */

/**
 * The fields of a server-sent event. A heartbeat has no `data`, and only errors have an `event`.
 * @typedef {{id: string, event?: string, data?: string, retry?: string}} ServerEvent
 */

/** The maximum open streams per host, across all tabs. Browsers allow six HTTP/1.1 connections. */
const MAX_HELD_CONNECTIONS = 2;

/** How long to poll after a proxy has buffered the stream or the gateway had no free slot. */
const POLLING_PERIOD_MILLIS = 300_000;

/** The gateway responds immediately, so silence for this long means that a proxy is buffering. */
const FIRST_BYTES_TIMEOUT_MILLIS = 5_000;

/** Three heartbeats. */
const SILENCE_TIMEOUT_MILLIS = 15_000;

const NOT_FOUND = 404;

const MIN_RECONNECT_MILLIS = 500;
const RECONNECT_JITTER_MILLIS = 1_000;
const MAX_POLL_INTERVAL_MILLIS = 5_000;
const DEFAULT_TIMEOUT_MILLIS = 60_000;

/**
 * Tries to acquire a cross-tab lock. The browser releases it when the tab closes.
 * @param {LockManager} locks
 * @param {string} name
 * @returns {Promise<(() => void) | null>} the function that releases it
 */
function tryLock(locks, name) {
  return new Promise((resolve) => {
    /** @param {Lock | null} lock */
    const holdUntilReleased = (lock) => (lock ? new Promise((release) => resolve(() => release(null))) : resolve(null));
    locks.request(name, { ifAvailable: true }, holdUntilReleased).catch(() => resolve(null));
  });
}

/**
 * Acquires a connection permit for a host. There is no limit outside a browser.
 * @param {string} origin
 * @returns {Promise<(() => void) | null>} the function that gives it back; null when other streams have them all
 */
async function holdConnection(origin) {
  const locks = globalThis.location && globalThis.navigator?.locks;
  if (!locks) {
    return () => {};
  }
  for (let place = 0; place < MAX_HELD_CONNECTIONS; place++) {
    const release = await tryLock(locks, `tallystick stream ${place} ${origin}`);
    if (release) {
      return release;
    }
  }
  return null;
}

/**
 * @template T
 * @param {Promise<T>} promise
 * @param {number} millis
 * @param {Connection} connection
 * @returns {Promise<T>} rejects with a `silent` error if the promise has not settled in time
 */
function within(promise, millis, connection) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(connection.silence()), millis);
    promise.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}

/**
 * @param {string} text lines of the form `name: value`
 * @returns {ServerEvent}
 */
function parseEvent(text) {
  return Object.fromEntries(text.split('\n').map((line) => line.split(/: (.*)/s)));
}

/** Splits a stream into events in linear time, by scanning each chunk once. */
class EventSplitter {
  #unfinished = '';

  /** A trailing line break from the previous chunk, which may be the first of two. */
  #lineBreak = '';

  /**
   * @param {string} piece
   * @returns {string[]} the events that it completes
   * @throws {LedgerError} TOO_LARGE, as a dishonest gateway could fill the memory with one event
   */
  add(piece) {
    const events = (this.#lineBreak + piece).split('\n\n');
    const rest = events.pop() ?? '';
    if (events.length > 0) {
      events[0] = this.#unfinished + events[0];
      this.#unfinished = '';
    }
    this.#lineBreak = rest.endsWith('\n') ? '\n' : '';
    this.#unfinished += rest.slice(0, rest.length - this.#lineBreak.length);
    check(this.#unfinished.length <= MAX_RESPONSE_BYTES, 'a message of the stream has more than 64 MiB', 'TOO_LARGE');
    return events;
  }
}

/**
 * The server-sent events of one response.
 * @param {Connection} connection
 * @param {string} path
 * @param {number} firstTimeoutMillis for the response and its first bytes
 * @param {AbortSignal} [signal]
 * @returns {AsyncGenerator<ServerEvent>}
 */
async function* serverEvents(connection, path, firstTimeoutMillis, signal) {
  if (signal?.aborted) {
    return;
  }
  const request = new AbortController();
  const abort = () => request.abort();
  signal?.addEventListener('abort', abort);
  try {
    const response = await within(
      connection.requestOnce(path, undefined, request.signal),
      firstTimeoutMillis,
      connection,
    );
    if (!response.body || !response.headers.get('content-type')?.startsWith('text/event-stream')) {
      throw notFromGateway(response);
    }
    const reader = response.body.getReader();
    const decoder = new TextDecoder();
    const splitter = new EventSplitter();
    for (let timeout = firstTimeoutMillis; ; timeout = SILENCE_TIMEOUT_MILLIS) {
      const { done, value } = await within(connection.orUnreachable(reader.read()), timeout, connection);
      if (done) {
        return;
      }
      for (const event of splitter.add(decoder.decode(value, { stream: true }))) {
        if (signal?.aborted) {
          return;
        }
        yield parseEvent(event);
      }
    }
  } finally {
    signal?.removeEventListener('abort', abort);
    abort();
  }
}

/** A logical stream over several requests, each resuming from the last position. */
export class ResumingStream {
  #connection;
  #kind;
  #options;
  #position;
  #isConnected = false;
  #wasServed = false;

  /** Until this time the stream polls instead of holding a connection open. */
  #pollUntil = 0;

  /** @type {number | null} since when the node has lacked the block of the position */
  #behindSince = null;

  #millisToNextRequest = 0;

  /**
   * @param {Connection} connection
   * @param {StreamKind} kind
   * @param {StreamOptions} options
   */
  constructor(connection, kind, options) {
    this.#connection = connection;
    this.#kind = kind;
    this.#options = copyOptions(options, ['contract', 'name', 'signal', 'onConnection', 'onPosition', 'patience']);
    this.#position = options.from;
  }

  /**
   * Yields each message once, until the signal is aborted or a non-transient failure occurs.
   * @returns {AsyncGenerator<StreamMessage>}
   */
  async *messages() {
    const { signal } = this.#options;
    while (!signal?.aborted) {
      // Without a position the stream first polls for one, so that a failed connection skips nothing.
      const mustPoll = this.#position == null || performance.now() < this.#pollUntil;
      const release = mustPoll ? null : await holdConnection(this.#connection.origin);
      const isHeld = release !== null;
      this.#millisToNextRequest = MIN_RECONNECT_MILLIS + RECONNECT_JITTER_MILLIS * Math.random();
      try {
        yield* this.#messagesOfOneRequest(isHeld);
      } catch (error) {
        if (signal?.aborted) {
          return;
        }
        await this.#recoverOrThrow(/** @type {LedgerError} */ (error), isHeld);
      } finally {
        release?.();
      }
      await pause(this.#millisToNextRequest, signal);
    }
  }

  /**
   * @param {boolean} isHeld whether the request waits for further messages; otherwise it is a poll
   * @returns {AsyncGenerator<StreamMessage>}
   */
  async *#messagesOfOneRequest(isHeld) {
    const { contract, name, signal } = this.#options;
    const asksForPosition = this.#position == null;
    const query = queryString({ from: this.#position, contract, name, wait: isHeld ? null : false });
    const timeout = isHeld ? FIRST_BYTES_TIMEOUT_MILLIS : SILENCE_TIMEOUT_MILLIS;
    const events = serverEvents(this.#connection, `/v1/streams/${this.#kind}${query}`, timeout, signal);
    for await (const { id, event: isProblem, data, retry } of events) {
      const content = data && JSON.parse(data);
      if (isProblem && content.reason === 'EXPIRED') {
        return; // the next request uses a fresh token
      }
      if (isProblem) {
        throw new LedgerError(content.reason, content.detail, { status: content.status });
      }
      this.#noteProgress(id);
      if (retry) {
        this.#millisToNextRequest = asksForPosition ? 0 : Math.min(Number(retry), MAX_POLL_INTERVAL_MILLIS);
      }
      if (content) {
        this.#connection.sawBlock(content.height);
        yield { data: content, position: id };
      } else if (id) {
        this.#options.onPosition?.(id);
      }
    }
  }

  /** @param {string | undefined} position */
  #noteProgress(position) {
    if (!this.#isConnected) {
      this.#options.onConnection?.(true);
    }
    this.#isConnected = true;
    this.#wasServed = true;
    this.#behindSince = null;
    this.#position = position ?? this.#position;
  }

  /**
   * @param {LedgerError} error of a request
   * @param {boolean} wasHeld whether that request tried to keep its connection
   */
  async #recoverOrThrow(error, wasHeld) {
    this.#isConnected = false;
    this.#options.onConnection?.(false, error);
    if (wasHeld && (error.silent || error.reason === 'BUSY')) {
      this.#pollUntil = performance.now() + POLLING_PERIOD_MILLIS;
    }
    if (!this.#isOutage(error) || (error.reason === 'BEHIND' && (await this.#hasWaitedTooLongForNode()))) {
      this.#connection.gaveUp(error);
      throw error;
    }
  }

  /**
   * A proxy may drop the route to a gateway that is down, and a shared port knows no reader of a ledger that is closed.
   * @param {LedgerError} error
   */
  #isOutage(error) {
    const hasNoRoute = error.reason === 'PROXY_REJECTED' && error.status === NOT_FOUND;
    return isTransient(error) || hasNoRoute || (error.reason === 'UNKNOWN_READER' && this.#wasServed);
  }

  /** A node that is still catching up, as after an outage, may yet reach the position. */
  async #hasWaitedTooLongForNode() {
    this.#behindSince ??= performance.now();
    if (performance.now() - this.#behindSince < (this.#options.patience ?? DEFAULT_TIMEOUT_MILLIS)) {
      return false;
    }
    this.#behindSince = null;
    const health = await this.#connection.health().catch(() => null);
    return health?.state === 'RUNNING';
  }
}
