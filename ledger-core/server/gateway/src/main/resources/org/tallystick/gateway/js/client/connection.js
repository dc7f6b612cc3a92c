// The HTTP layer: authentication, distinguishing gateway errors from proxy responses, and retries on lagging nodes.
import { U64, join, sizedText, tag, uint } from './bytes.js';
import { LedgerError } from './errors.js';
import { signWithAll } from './keys.js';

/** @import { Key, KeyData } from './keys.js' */

/**
 * The caller's identity and gateway, read on each request.
 * @typedef {object} Caller
 * @property {string} url of the gateway, without a slash at the end
 * @property {string} origin of that URL
 * @property {string} chainId
 * @property {readonly (Key | KeyData)[]} keys empty for a caller that does not sign in
 * @property {string} account for which the keys sign
 * @property {() => number} now a clock in Unix milliseconds
 * @property {(time: number) => void} [setClock] sets that clock; absent if the gateway has no say in it
 */

/** @typedef {string | number | bigint | boolean | null | undefined} QueryValue */
/** @typedef {Record<string, QueryValue | readonly QueryValue[]>} QueryParameters */

const REQUEST_TIMEOUT_MILLIS = 45_000;

/** Upload timeouts assume this rate, the minimum that a gateway accepts by default. */
const MIN_UPLOAD_BYTES_PER_MILLI = 32;

/** Rejections that are retried: the node lacks a block which this client has seen, or has rate-limited it. */
const TRANSIENT_REASONS = ['BEHIND', 'TOO_MANY_REQUESTS'];
const TRANSIENT_TIMEOUT_MILLIS = 10_000;
const TRANSIENT_RETRY_MILLIS = 200;

/** Node.js opens a connection for each request, and a gateway evicts those of its heaviest client. */
const MAX_READS = 64;

const TOKEN_LIFETIME_MILLIS = 300_000;
const NO_TOKEN = { text: '', validUntil: 0, audience: '' };

export const LOOPBACK_ORIGIN = /^https?:\/\/((.+\.)?localhost|127(\.\d+){3}|\[::1])(:\d+)?$/;

/**
 * The token audience of each loopback origin. It includes the instance id of a gateway without a configured address.
 * @type {Map<string, string>}
 */
const localAudiences = new Map();

/** Tokens with less remaining lifetime than this are renewed. */
const MIN_TOKEN_LIFETIME_MILLIS = 120_000;

/** Token rejections that indicate clock skew. */
const CLOCK_REASONS = ['EXPIRED', 'VALID_TOO_LONG'];

/** The maximum size of a proof file. */
export const MAX_RESPONSE_BYTES = 64 << 20;

const UNAUTHORIZED = 401;
const REQUEST_TIMEOUT = 408;
const TOO_MANY_REQUESTS = 429;

/**
 * Sleeps for the given time, or until the signal aborts.
 * @param {number} millis
 * @param {AbortSignal} [signal]
 * @returns {Promise<void>}
 */
export function pause(millis, signal) {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, signal?.aborted ? 0 : millis);
    signal?.addEventListener('abort', end);
  });
}

/**
 * A clock with an adjustable offset.
 * @param {() => number} now
 */
export function settableClock(now) {
  let offset = 0;
  return {
    now: () => now() + offset,
    setClock: (/** @type {number} */ time) => {
      offset = time - now();
    },
  };
}

/**
 * Whether the same request may succeed later.
 * @param {LedgerError} error
 */
export function isTransient({ reason, status = 0 }) {
  return reason === 'UNREACHABLE' || status === TOO_MANY_REQUESTS || status >= 500;
}

/**
 * The error for a response from a proxy, sign-in page or other server instead of the gateway.
 * @param {Response} response
 */
export function notFromGateway({ status, type, url }) {
  const isRedirect = type === 'opaqueredirect' || (status >= 300 && status < 400);
  const isRejection = status >= 400 && status < 500 && status !== REQUEST_TIMEOUT && status !== TOO_MANY_REQUESTS;
  const message = `${isRedirect ? 'a redirect' : `status ${status}`} for ${url} is not from a gateway`;
  return new LedgerError(isRedirect || isRejection ? 'PROXY_REJECTED' : 'UNREACHABLE', message, { status });
}

/**
 * Reads a response body with a size limit, so that a malicious gateway cannot exhaust memory.
 * @param {Response} response
 * @param {number} [maxBytes]
 * @throws {LedgerError} TOO_LARGE
 */
async function readBytes({ body, url }, maxBytes = MAX_RESPONSE_BYTES) {
  const reader = body?.getReader();
  const chunks = [];
  let size = 0;
  for (let next = await reader?.read(); next?.value; next = await reader?.read()) {
    size += next.value.length;
    if (size > maxBytes) {
      await reader?.cancel();
      throw new LedgerError('TOO_LARGE', `the response from ${url} has more than ${maxBytes} bytes`);
    }
    chunks.push(next.value);
  }
  return join(chunks);
}

/**
 * Reads a JSON response with a size limit.
 * @param {Response} response
 * @param {number} [maxBytes]
 * @returns {Promise<any>}
 */
export async function readJson(response, maxBytes) {
  return JSON.parse(new TextDecoder().decode(await readBytes(response, maxBytes)));
}

/**
 * Builds a query string, including the question mark. Lists become repeated parameters; absent values are omitted.
 * @param {QueryParameters} parameters
 */
export function queryString(parameters) {
  const query = new URLSearchParams();
  for (const [name, values] of Object.entries(parameters)) {
    for (const value of [values ?? []].flat()) {
      query.append(name, String(value));
    }
  }
  return `?${query}`;
}

/** @param {object} value */
function toJson(value) {
  return JSON.stringify(value, (_, member) => (typeof member === 'bigint' ? String(member) : member));
}

/**
 * @param {unknown} content
 * @returns {content is FormData}
 */
export function isForm(content) {
  return Object.prototype.toString.call(content) === '[object FormData]';
}

/** @param {string | FormData | undefined} body */
function timeoutFor(body) {
  let bytes = 0;
  if (typeof body === 'object') {
    body.forEach((part) => {
      bytes += typeof part === 'string' ? part.length : part.size;
    });
  }
  return AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS + Math.ceil(bytes / MIN_UPLOAD_BYTES_PER_MILLI));
}

/** One caller's connection. It tracks the highest block seen, to provide monotonic reads. */
export class Connection {
  #caller;
  #onLostBlocks;
  #token = NO_TOKEN;
  #reads = 0;

  /**
   * Starts the reads that wait, oldest first.
   * @type {Set<(value?: unknown) => void>}
   */
  #waiting = new Set();

  /** The highest block seen in a call or stream. Nodes below this height do not serve this connection. */
  #height = 0;

  /** The highest block of this connection's transactions. No response lowers it. */
  writtenHeight = 0;

  /**
   * @param {Caller} caller
   * @param {() => void} [onLostBlocks] called when blocks that the caller has seen may be gone
   */
  constructor(caller, onLostBlocks = () => {}) {
    this.#caller = caller;
    this.#onLostBlocks = onLostBlocks;
  }

  get origin() {
    return this.#caller.origin;
  }

  /**
   * Returns the caller's access token for `Authorization: Bearer`.
   * @returns {Promise<string>}
   */
  async token() {
    const { chainId, origin, account, keys, now } = this.#caller;
    if (LOOPBACK_ORIGIN.test(origin) && !localAudiences.has(origin)) {
      const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS);
      // Offline, a service worker may still serve the request itself. A wrong audience is corrected after a 401.
      const discovery = this.#send('/health/live', { method: 'OPTIONS', signal });
      await discovery.then((response) => readBytes(response)).catch(() => null);
    }
    const audience = localAudiences.get(origin) ?? origin;
    const left = this.#token.validUntil - now(); // more than its lifetime if the clock was set back
    if (this.#token.audience !== audience || left < MIN_TOKEN_LIFETIME_MILLIS || left > TOKEN_LIFETIME_MILLIS) {
      const validUntil = now() + TOKEN_LIFETIME_MILLIS;
      const message = [tag('read1'), chainId, sizedText(audience), account, uint(U64, validUntil)];
      const signatures = await signWithAll(keys, message);
      const withoutSchemes = signatures.flatMap((signature) => signature.split(':').slice(1));
      this.#token = { text: [account, validUntil, ...withoutSchemes].join('.'), validUntil, audience };
    }
    return this.#token.text;
  }

  /**
   * Records that the ledger has reached a height.
   * @param {string | undefined} height
   */
  sawBlock(height) {
    this.#height = Math.max(this.#height, Number(height) || 0);
  }

  /**
   * Records the height in the receipt of a transaction that this connection has sent.
   * @param {string | undefined} height
   */
  sawReceipt(height) {
    this.sawBlock(height);
    this.writtenHeight = Math.max(this.writtenHeight, Number(height) || 0);
  }

  /**
   * Records an error that is passed to the caller. If it reports lost blocks, discards the state derived from them.
   * @param {LedgerError} error
   */
  gaveUp(error) {
    if (error.reason === 'BEHIND' || error.reason === 'LOST_HISTORY') {
      this.#height = 0;
      this.#onLostBlocks();
    }
  }

  /**
   * Maps network errors to UNREACHABLE.
   * @template T
   * @param {Promise<T>} transfer
   * @returns {Promise<T>}
   */
  orUnreachable(transfer) {
    return transfer.catch((cause) => {
      throw new LedgerError('UNREACHABLE', `${this.#caller.url} does not respond`, { cause });
    });
  }

  /** Creates the error for a gateway read timeout. */
  silence() {
    return new LedgerError('UNREACHABLE', `${this.#caller.url} has sent nothing`, { silent: true });
  }

  /**
   * Does not follow redirects: they would turn a POST into a GET, and the token is bound to this origin.
   * @param {string} path
   * @param {RequestInit} options
   */
  async #send(path, options) {
    const { url, origin } = this.#caller;
    const response = await this.orUnreachable(fetch(url + path, { ...options, cache: 'no-store', redirect: 'manual' }));
    if (LOOPBACK_ORIGIN.test(origin)) {
      const instanceId = response.headers.get('ledger-instance');
      if (instanceId || response.status === UNAUTHORIZED || !localAudiences.has(origin)) {
        localAudiences.set(origin, instanceId ? `${origin}#${instanceId}` : origin);
      }
    }
    return response;
  }

  /**
   * Sends one request, as a POST if it has a body. A token rejected for clock skew had no effect, so a caller that uses
   * the gateway's time adjusts its clock and retries with a new token.
   * @param {string} path
   * @param {string | FormData | undefined} body JSON, or a form
   * @param {AbortSignal} signal
   * @returns {Promise<Response>} a successful one
   * @throws {LedgerError} the gateway's problem, PROXY_REJECTED or UNREACHABLE
   */
  async requestOnce(path, body, signal) {
    try {
      return await this.#exchange(path, body, signal);
    } catch (thrown) {
      const { status, reason, values } = /** @type {LedgerError} */ (thrown);
      if (!this.#caller.setClock || status !== UNAUTHORIZED || !CLOCK_REASONS.includes(reason)) {
        throw thrown;
      }
      const time = Date.parse(String(values?.time ?? (await this.health()).time));
      if (Number.isNaN(time)) {
        throw thrown;
      }
      this.#caller.setClock(time);
      this.#token = NO_TOKEN;
      return this.#exchange(path, body, signal);
    }
  }

  /**
   * @param {string} path
   * @param {string | FormData | undefined} body
   * @param {AbortSignal} signal
   */
  async #exchange(path, body, signal) {
    /** @type {Record<string, string>} */
    const headers = {};
    if (typeof body === 'string') {
      headers['content-type'] = 'application/json';
    }
    if (this.#caller.keys.length > 0) {
      headers.authorization = `Bearer ${await this.token()}`;
    }
    if (this.#height > 0) {
      headers['ledger-min-height'] = String(this.#height);
    }
    const { audience } = this.#token;
    const options = { method: body ? 'POST' : 'GET', headers, body, signal };
    let response = await this.#send(path, options);
    const hasRestarted = headers.authorization && audience !== (localAudiences.get(this.origin) ?? audience);
    if (response.status === UNAUTHORIZED && hasRestarted) {
      await response.body?.cancel();
      headers.authorization = `Bearer ${await this.token()}`;
      response = await this.#send(path, options);
    }
    const contentType = response.headers.get('content-type') ?? '';
    if (response.ok && !contentType.startsWith('text/html')) {
      return response;
    }
    const problem = await readJson(response).catch(() => null);
    if (!contentType.startsWith('application/problem+json') || !problem?.reason) {
      throw notFromGateway(response);
    }
    const { reason, detail, revert, values } = problem;
    throw new LedgerError(reason, detail, { status: response.status, revert, ...(values && { values }) });
  }

  /**
   * Retries after a transient rejection, until it passes or the load balancer picks another node.
   * @param {string} path
   * @param {string | FormData | undefined} body
   */
  async #request(path, body) {
    const deadline = performance.now() + TRANSIENT_TIMEOUT_MILLIS;
    for (;;) {
      try {
        return await this.requestOnce(path, body, timeoutFor(body));
      } catch (thrown) {
        const error = /** @type {LedgerError} */ (thrown);
        if (!TRANSIENT_REASONS.includes(error.reason) || performance.now() >= deadline) {
          this.gaveUp(error);
          throw error;
        }
      }
      await pause(TRANSIENT_RETRY_MILLIS);
    }
  }

  /**
   * Sends a request once it is among the first {@link MAX_READS}, and reads its response.
   * @template T
   * @param {(response: Response) => Promise<T>} readBody
   * @param {string} path
   * @param {object} [content]
   */
  async #read(readBody, path, content) {
    const body = isForm(content) ? content : content && toJson(content); // before the caller can change it
    if (this.#reads++ >= MAX_READS) {
      await new Promise((resolve) => {
        this.#waiting.add(resolve);
      });
    }
    try {
      return await this.orUnreachable(readBody(await this.#request(path, body)));
    } finally {
      this.#reads--;
      const [next] = this.#waiting;
      this.#waiting.delete(next);
      next?.();
    }
  }

  /**
   * Fetches JSON from a gateway path.
   * @param {string} path
   * @param {object} [content] makes the request a POST, of a FormData or of JSON
   * @returns {Promise<any>}
   */
  json(path, content) {
    return this.#read(readJson, path, content);
  }

  /**
   * Fetches raw bytes from a gateway path.
   * @param {string} path
   */
  bytes(path) {
    return this.#read(readBytes, path);
  }

  /**
   * The node's report on its health, which it also gives while it is unhealthy. Only a hidden ledger asks for a token.
   * @returns {Promise<any>}
   * @throws {LedgerError} CHAIN_ID_NEEDED if the ledger is hidden or absent, and the caller has not said which it means
   */
  async health() {
    const { url, chainId, keys } = this.#caller;
    const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MILLIS);
    let response = await this.#send('/health/live', { signal });
    if (response.status === UNAUTHORIZED && chainId && keys.length > 0) {
      await response.body?.cancel();
      const headers = { authorization: `Bearer ${await this.token()}` };
      response = await this.#send('/health/live', { signal, headers });
    }
    const report = await readJson(response).catch(() => null);
    if (report?.chainId) {
      return report;
    }
    if (report?.reason === 'NO_STATEMENT' && !chainId) {
      const advice = `no public ledger is at ${url}; for a hidden one, pass its chainId and a reader's key`;
      throw new LedgerError('CHAIN_ID_NEEDED', advice, { status: response.status });
    }
    if (report?.reason) {
      throw new LedgerError(report.reason, report.detail, { status: response.status });
    }
    throw notFromGateway(response);
  }
}
