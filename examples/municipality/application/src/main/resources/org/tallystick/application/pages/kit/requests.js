// The wire format of operations: plain JSON for reads, and a signed envelope for writes.
import { signStatement, toHex } from '../../tallystick.js';
import { isUnreachable, refuse } from './errors.js';
import { MINUTE, SECOND, pause } from './time.js';

/** @import { Client, Key, SignedStatement } from '../../tallystick.js' */
/** @import { Problem } from './errors.js' */

/**
 * The response of `AboutKit`.
 * @typedef {object} AboutKit
 * @property {string} organisation that of the node
 * @property {string} responsible the organisation that runs the application; another one at an auditor's node
 * @property {string} now ledger time
 * @property {string[]} writes the names of the operations that need a signature
 * @property {{person: string, name: string}} [staff] the caller, if enrolled
 */

const STATEMENT_LIFETIME = 5 * MINUTE;
const SALT_SIZE = 32;
const UNPROCESSABLE = 422;
const TOO_MANY_REQUESTS = 429;

/** The backoff schedule for writes that get no response. */
const RETRY_PAUSES = [0.5 * SECOND, 1.5 * SECOND, 4 * SECOND];

/** @type {WeakMap<Client, AboutKit & {clockOffset: number, fetchedAt: number}>} */
const knownKits = new WeakMap();

/** @type {WeakMap<Client, Map<string, {envelope: {number: string}, until: number}>>} writes whose outcome is unknown */
const unanswered = new WeakMap();

/**
 * Returns the server's metadata, cached per client and refreshed after a write has expired. Ledger time that is ahead of
 * the clocks stands still, so a large offset is used for only a minute.
 * @param {Client} client
 * @returns {Promise<AboutKit & {clockOffset: number}>} with how far the server's clock is ahead of the browser's
 */
export async function aboutKit(client) {
  const known = knownKits.get(client);
  if (known && (known.clockOffset < MINUTE || Date.now() - known.fetchedAt < MINUTE)) {
    return known;
  }
  try {
    /** @type {AboutKit} */
    const about = await client.app('AboutKit');
    const fresh = { ...about, clockOffset: Date.parse(about.now) - Date.now(), fetchedAt: Date.now() };
    knownKits.set(client, fresh);
    return fresh;
  } catch (error) {
    if (known && isUnreachable(error)) {
      return known;
    }
    throw error;
  }
}

/**
 * Signs a statement with a random number, valid for five minutes by the server's clock.
 * @param {Client} client
 * @param {string} contract
 * @param {string} name of the record
 * @param {object} fields without `validUntil`; without `number` for a random one
 * @param {Key} [key] that signs for its own account; by default the client's keys sign
 * @returns {Promise<SignedStatement>}
 */
export async function signFreshStatement(client, contract, name, fields, key) {
  const [{ clockOffset }, schema] = await Promise.all([aboutKit(client), client.schema(contract)]);
  const [random] = crypto.getRandomValues(new BigUint64Array(1));
  const number = String((random >> 1n) | 1n);
  const validUntil = new Date(Date.now() + clockOffset + STATEMENT_LIFETIME).toISOString();
  const [keys, account] = key ? [[key], key.account] : [client.keys, client.account];
  return signStatement(client.chainId, schema, name, { number, ...fields, validUntil }, keys, account);
}

/**
 * @param {Client} client
 * @param {string} operation
 * @param {string} body
 * @param {{number?: string}} [earlier] the number of a write that this one replaces, so that at most one takes effect
 */
async function envelopeOf(client, operation, body, earlier = {}) {
  const { organisation } = await aboutKit(client);
  const salt = crypto.getRandomValues(new Uint8Array(SALT_SIZE));
  const salted = await new Blob([salt, body]).arrayBuffer();
  const request = toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', salted)));
  const intent = await signFreshStatement(client, 'dossiers', 'Intent', {
    organisation,
    operation,
    request,
    ...earlier,
  });
  const { number, validUntil } = intent.statement;
  return { body, salt: toHex(salt), number, validUntil, signatures: intent.signatures };
}

/**
 * A client's unexpired writes whose outcome is unknown. Concurrent writes share the map.
 * @param {Client} client
 */
function unansweredOf(client) {
  const open = unanswered.get(client) ?? new Map();
  unanswered.set(client, open);
  for (const [request, { until }] of open) {
    if (until <= Date.now()) {
      open.delete(request);
    }
  }
  return open;
}

/**
 * Signs a write and sends it with retries. Without a response, the envelope is cached until it expires, so pressing the
 * button again is idempotent.
 * @param {Client} client
 * @param {string} operation
 * @param {object} fields
 * @param {number[]} [pauses] in milliseconds, one before each repetition
 * @returns {Promise<any>}
 * @throws {LedgerError} the server's rejection, or OutcomeUnknown
 */
export async function sendWrite(client, operation, fields, pauses = RETRY_PAUSES) {
  const body = JSON.stringify(fields);
  const request = `${operation} ${body}`;
  const open = unansweredOf(client);
  const sent = open.get(request) ?? {
    until: Date.now() + STATEMENT_LIFETIME,
    envelope: await envelopeOf(client, operation, body),
  };
  let mayHaveActed = open.delete(request);
  /** @param {Problem} error */
  const signAgainIfLate = async (error) => {
    // A handler's rejection of a statement has the same reason, but no time.
    if (error.reason !== 'RequestExpired' || !error.values?.now) {
      throw error;
    }
    knownKits.delete(client);
    sent.envelope = await envelopeOf(client, operation, body, { number: sent.envelope.number });
    return client.app(operation, sent.envelope);
  };
  for (const wait of [0, ...pauses]) {
    await pause(wait);
    try {
      return await client.app(operation, sent.envelope).catch(signAgainIfLate);
    } catch (error) {
      const { reason, status } = /** @type {Problem} */ (error);
      if (reason === 'RequestExpired') {
        knownKits.delete(client); // either clock may have been adjusted since
      }
      if (status === UNPROCESSABLE || reason === 'MALFORMED' || reason === 'INTERNAL') {
        throw error; // from the application, which knows about earlier attempts
      }
      if (isUnreachable(error) || status === TOO_MANY_REQUESTS) {
        mayHaveActed = true;
      } else if (mayHaveActed) {
        break; // a gateway or proxy rejection says nothing about earlier attempts
      } else {
        throw error;
      }
    }
  }
  open.set(request, sent);
  return refuse('OutcomeUnknown');
}
