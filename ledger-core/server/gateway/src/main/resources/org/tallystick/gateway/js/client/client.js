// The gateway client. It signs only with trusted schemas, and verifies proofs locally.
import { assetOf } from './assets.js';
import { checkCall, withDeposits } from './attachments.js';
import { isBuiltInSchema, withKnownLabels } from './built-in.js';
import { fromHex, fromUtf8, toHex, utf8 } from './bytes.js';
import { Connection, LOOPBACK_ORIGIN, isForm, queryString, settableClock } from './connection.js';
import { LedgerError, check, checkProven } from './errors.js';
import { readCheckpoint, readGenesis, trustAnchor } from './genesis.js';
import { requireCrypto } from './keys.js';
import { bindMethods, copyOptions, deepFreeze, snapshot } from './objects.js';
import { readSteps } from './orders.js';
import { currentMembers, readAttachment, requirePartyGateway } from './private-data.js';
import { currentTrust, fetchProof, followBranch, verifiedHeight, verifySavedProof } from './proof-requests.js';
import { basisOf, renewingTrust } from './proofs.js';
import { BATCH, decodeParts, decodeRecord, provenSchema, revertMessage, rowKey, rowValue } from './records.js';
import { placeOf } from './signing.js';
import { ResumingStream } from './streams.js';
import { Lanes, LedgerTime, signAndSubmit, submitUntilFinal } from './submission.js';
import { encodeCall } from './values.js';

/** @import { Caller, QueryParameters } from './connection.js' */
/** @import { Payment } from './fees.js' */
/** @import { Genesis, TrustFile } from './genesis.js' */
/** @import { Key, KeyData } from './keys.js' */
/** @import { Proof, Trust } from './proofs.js' */
/** @import { SchemaSource } from './records.js' */
/** @import { SignedTransaction } from './signing.js' */
/** @import { StreamKind, StreamMessage, StreamOptions } from './streams.js' */
/** @import { CallOptions, FinalTransaction } from './submission.js' */
/** @import { ContractRecord, Schema } from './values.js' */

/**
 * @typedef {object} ConnectOptions
 * @property {TrustFile} [trust] a member's trust file, which names the ledger and a recent block of it
 * @property {string} [chainId] the ledger that you mean; without it or `trust` it is requested from the gateway, which fails for a hidden ledger
 * @property {Key | KeyData} [key] to sign in and to make calls
 * @property {readonly (Key | KeyData)[]} [keys] in place of `key`, for an account that needs several signatures
 * @property {string} [account] the account that the keys sign for; by default that of the first key
 * @property {Payment} [payment] how calls pay on a ledger with fees (experimental)
 * @property {() => number} [now] a clock in Unix milliseconds
 * @property {boolean} [takesGatewayTime] adopts the gateway's clock if a token is rejected for clock skew. The gateway can
 *   then get signatures that are valid much later, so this is for pages that it has served itself.
 * @property {Uint8Array} [checkpoint] as `verifyProof` takes it, for all proofs of this client
 * @property {boolean} [acceptOneSigner] as `verifyProof` takes it, for files
 * @property {boolean} [requireContinuity] by default, each fetched proof must continue the checkpoint and the earlier
 *   proofs. With true, each also moves the checkpoint; false requires no continuity
 * @property {object} [branch] an empty object; clients that share it accept proofs of one branch only
 * @property {number} [trustingPeriodMs] as `verifyProof` takes it
 * @property {readonly string[]} [acceptRecoveries] as `verifyProof` takes them, for all proofs of this client
 * @property {string} [authorities] as `verifyProof` takes them, for all proofs of this client
 */

/**
 * @typedef {object} ListOptions
 * @property {string | readonly string[]} [where] conditions such as `value.amount:ge:10`
 * @property {string | null} [order] a field, with a minus in front for descending order
 * @property {string} [after] the `next` of the page before
 * @property {number} [limit] the maximum number of rows
 */

/**
 * A page of table rows or events.
 * @typedef {object} RowPage
 * @property {any[]} rows
 * @property {string} height of the block as of which the rows are read
 * @property {string} position from which a stream reports the changes
 * @property {string} [next] absent on the last page
 */

/**
 * The state of one validator.
 * @typedef {object} ValidatorStatus
 * @property {string} name
 * @property {any} node its node id
 * @property {'SELF' | 'INBOUND' | 'OUTBOUND' | 'NONE'} connection between the gateway's node and it
 * @property {string} power its voting power
 * @property {boolean} online whether it votes
 * @property {boolean} leads whether it proposes the next block
 * @property {string} proposed the number of final blocks
 * @property {string} signed the number of certificates
 * @property {string} [height] absent if unknown
 * @property {string} [lag] in blocks; absent if unknown
 * @property {string[]} [connectedTo] the validators that it reports; absent if unknown
 */

/**
 * A problem, with its text and remedy in English.
 * @typedef {object} Finding
 * @property {string} cause such as `UNREACHABLE`
 * @property {string} [peer] the other node that has the problem; absent for the gateway's node, or the whole ledger
 * @property {string} text
 * @property {string} remedy empty if the text includes it
 * @property {boolean} needsAttention
 * @property {Record<string, string>} details
 */

/**
 * A node's state, such as `RUNNING`, and its findings. The first finding of a stalled or failed node is the reason.
 * @typedef {{ready: boolean, state: string, findings: Finding[], chainId: string, time: string}} Health
 */

/**
 * One write of a key.
 * @typedef {object} KeyChange
 * @property {any} [value] after the write
 * @property {boolean} removed whether the write removed the key
 * @property {'TRANSACTION' | 'GENESIS' | 'BLOCK' | 'RECOVERY'} origin what made the write
 * @property {string} [transaction] its id; only for the origin TRANSACTION
 * @property {string} [sender] of that transaction
 * @property {string} height of the block
 * @property {string} time of the block
 */

/**
 * A page of the history of a key.
 * @typedef {object} KeyHistory
 * @property {KeyChange[]} changes newest first
 * @property {string} [next] absent on the last page
 * @property {boolean} truncated whether the node lacks the changes below `recordedFrom` or in `gaps`
 * @property {{from: string, to: string}[]} gaps the blocks that the node skipped with a snapshot, both ends included
 * @property {string} recordedFrom the lowest height whose changes the node has
 */

/**
 * @typedef {object} TransactionFacts
 * @property {string} id
 * @property {'SUCCEEDED' | 'REPEATED' | 'REVERTED' | 'FAILED'} status
 * @property {string} sender
 * @property {ContractRecord} call
 * @property {ContractRecord[]} events
 * @property {{payer: string, amount: string}} [fee] what it has paid
 * @property {ContractRecord} [revert]
 * @property {string} [message] of a revert that has a code instead of a reason record
 * @property {{call: ContractRecord}[]} [parts] the calls of a batch, or of a step that has taken effect
 * @property {number} [revertedPart] the place among them of the one that reverted, from 0
 * @property {string[]} [revertPath] the contracts that were calling one another when it reverted, outermost first
 */

/** @typedef {Proof & TransactionFacts} ProvenTransaction */

/** The system namespace, in which each schema is stored under `s` and its contract's name. */
const LEDGER_SPACE = '';

/** A call in a block can have an arbitrary contract name, which ends up in a URL path. */
const CONTRACT_ID = /^[a-z][\w.-]*$/;

/**
 * @param {Connection} connection
 * @returns {Promise<Map<string, Schema>>} the schemas as the gateway shows them, by name
 */
async function fetchContracts(connection) {
  /** @type {{contracts: Schema[]}} */
  const { contracts } = await connection.json('/v1/contracts');
  return new Map(contracts.map((schema) => [schema.contract, schema]));
}

/**
 * Connects to a gateway.
 * @param {string | URL} url with its path prefix if it has one; in a page it may be relative. Only loopback may use `http`
 * @param {ConnectOptions} [options]
 * @returns {Promise<Client>}
 * @throws {LedgerError} WRONG_CHAIN if the gateway, the trust file or the checkpoint belongs to another ledger; or that of a request
 */
export async function connect(url, options = {}) {
  requireCrypto();
  const { key, keys = key ? [key] : [], account = keys[0]?.account, now = Date.now, branch = {} } = options;
  const trust = renewingTrust(options);
  const payment = copyOptions(options.payment ?? {}, ['limit', 'tip', 'sponsor', 'confirm']);
  const { origin, pathname } = new URL(url, globalThis.location?.href);
  check(
    !origin.startsWith('http:') || LOOPBACK_ORIGIN.test(origin),
    `${origin} would carry access tokens and data unencrypted; use https://, or a loopback address`,
  );
  const clock = options.takesGatewayTime ? settableClock(now) : { now };
  const caller = {
    origin,
    url: origin + pathname.replace(/\/+$/, ''),
    keys: [...keys],
    account,
    ...clock,
    chainId: '',
  };
  const connection = new Connection(caller);
  const trustedId = trust.trust && trust.checkpoint && readCheckpoint(trust.checkpoint).chainId;
  caller.chainId = options.chainId ?? trustedId ?? (await connection.health()).chainId;

  const [{ encoded }, contracts] = await Promise.all([connection.json('/v1/genesis'), fetchContracts(connection)]);
  const genesis = await readGenesis(fromHex(encoded));
  check(genesis.chainId === caller.chainId, `the gateway serves the ledger ${genesis.chainId}`, 'WRONG_CHAIN');
  // Rejects another ledger's checkpoint now rather than at the first proof.
  trustAnchor(genesis, trust.checkpoint);
  const client = new Client(caller, genesis, contracts, trust, payment);
  followBranch(client, branch);
  return client;
}

/** The client that `connect` returns. It works when proxied, frozen or destructured. */
export class Client {
  #connection;
  #lanes;
  #time;
  #payment;
  #contracts;

  /** @type {Map<string, {schema: Schema, basis: string}>} by name; each is safe to sign with while its basis is trusted */
  #trustedSchemas = new Map();

  /**
   * @param {Caller} caller
   * @param {Genesis} genesis
   * @param {Map<string, Schema>} contracts
   * @param {Trust} trust
   * @param {Payment} payment
   */
  constructor(caller, genesis, contracts, trust, payment) {
    this.origin = caller.origin;
    this.url = caller.url;
    this.keys = caller.keys;
    /** The account that signs in and makes calls; undefined for a client without keys. */
    this.account = caller.account;
    this.now = caller.now;
    this.setClock = caller.setClock;
    this.chainId = caller.chainId;
    this.genesis = genesis;
    /** The trust settings for proof verification. May be replaced. */
    this.trust = trust;
    /** @readonly the schemas as the gateway shows them, by name; `schema` gives one that is safe to sign with */
    this.contracts = contracts;

    this.#connection = new Connection(this, () => this.#trustedSchemas.clear());
    this.#payment = payment;
    this.#lanes = new Lanes(genesis.config.lanes);
    this.#time = new LedgerTime(
      () => this.now(),
      genesis,
      () => this.#prove('epochs'),
    );
    this.#contracts = contracts;

    bindMethods(this, Client.prototype);
    Object.defineProperties(this, {
      contracts: { get: () => this.#contracts, enumerable: false }, // so that a frozen client can refresh
      genesis: { enumerable: false }, // a deep freeze would fail on the byte arrays in these two
      trust: { enumerable: false },
    });
  }

  /**
   * Returns an access token for `Authorization: Bearer`, valid for at least two more minutes.
   * @returns {Promise<string>}
   */
  token() {
    return this.#connection.token();
  }

  /**
   * Fetches the health of the gateway's node. Needs the scope `chain`. Nothing in it is proven.
   * @returns {Promise<Health>}
   */
  async health() {
    return (await this.get('/v1/status')).health;
  }

  /**
   * Fetches JSON from a gateway path.
   * @param {string} path such as `/v1/blocks`
   * @param {QueryParameters} [parameters]
   * @returns {Promise<any>}
   */
  async get(path, parameters) {
    return this.#connection.json(parameters ? path + queryString(snapshot(parameters, 'parameters')) : path);
  }

  /**
   * Fetches bytes from a gateway path, such as a proof file or an attachment chunk.
   * @param {string} path
   * @returns {Promise<Uint8Array<ArrayBuffer>>}
   */
  bytes(path) {
    return this.#connection.bytes(path);
  }

  /**
   * Calls an operation of the host's WebApplication and returns its response.
   * @param {string} operation
   * @param {object} [fields]
   * @returns {Promise<any>}
   */
  async app(operation, fields = {}) {
    return this.#connection.json(`/app/${operation}`, isForm(fields) ? fields : snapshot(fields, operation));
  }

  /**
   * Reloads `contracts`; required to use the calls of a new version.
   * @returns {Promise<void>}
   */
  async refresh() {
    this.#contracts = await fetchContracts(this.#connection);
  }

  /**
   * Returns a frozen schema that is safe to sign with: from the genesis, built in, or proven. A built-in schema has no
   * labels if the gateway's differ from this client version's.
   * @param {string} contract
   * @returns {Promise<Schema>}
   * @throws {LedgerError} UNKNOWN_CONTRACT, or that of a proof
   */
  async schema(contract) {
    if (!this.#contracts.has(contract)) {
      await this.refresh();
    }
    const shown = this.#contracts.get(contract);
    const known = [...this.#contracts.keys()].join(', ');
    check(shown, `there is no contract ${contract}; there are ${known}`, 'UNKNOWN_CONTRACT');
    const basis = basisOf(this.trust);
    let trusted = this.#trustedSchemas.get(contract);
    if (trusted?.basis !== basis || trusted.schema.version !== (shown.version ?? 0)) {
      trusted = { schema: deepFreeze(await this.#establishSchema(contract, snapshot(shown, contract))), basis };
      this.#trustedSchemas.set(contract, trusted);
    }
    return trusted.schema;
  }

  /**
   * @param {string} contract
   * @param {Schema} shown by the gateway
   * @returns {Promise<Schema>}
   */
  async #establishSchema(contract, shown) {
    const founded = this.genesis.contracts.find(({ name, version }) => name === contract && version === shown.version);
    if (founded?.schema) {
      return JSON.parse(founded.schema);
    }
    if (await isBuiltInSchema(contract, shown)) {
      return withKnownLabels(contract, shown);
    }
    const value = provenValue(await this.#prove(`schemas/${contract}`), LEDGER_SPACE, toHex(utf8(`s${contract}`)));
    checkProven(value, `the ledger has no schema of ${contract}`);
    return JSON.parse(fromUtf8(value));
  }

  /**
   * Returns a trusted schema for which `work` succeeds. If the cached one fails, a newer release may have what is
   * missing.
   * @param {string} contract
   * @param {(schema: Schema) => unknown} work without effects
   * @returns {Promise<Schema>}
   */
  async #schemaThatFits(contract, work) {
    const known = await this.schema(contract);
    try {
      await work(known);
      return known;
    } catch {
      await this.refresh();
    }
    const latest = await this.schema(contract);
    await work(latest);
    return latest;
  }

  /**
   * Asks the gateway to package and review the contracts in a jar. Allowed only for the node's own governor.
   * @param {Blob} jar
   * @param {{settings?: string, language?: string, compare?: string}} [options] as `POST /v1/packages` takes them
   * @returns {Promise<any>}
   */
  packageJar(jar, { settings, language, compare } = {}) {
    const form = new FormData();
    form.set('jar', jar);
    if (settings) {
      form.set('settings', settings);
    }
    return this.#connection.json(`/v1/packages${queryString({ language, compare })}`, form);
  }

  /**
   * Signs a call once, submits it, and waits until it is final. Its personal records are deposited first.
   * @param {string} contract
   * @param {string} name of the call
   * @param {object} [fields] copied immediately, so that a later change does not count
   * @param {CallOptions} [options]
   * @returns {Promise<FinalTransaction>} one that has succeeded or, with the status `REPEATED`, repeats one that has
   * @throws {LedgerError} the contract's reason if the call reverts; a rejection; or INDETERMINATE, as `submit` does
   */
  async call(contract, name, fields = {}, options) {
    const { idempotencyKey, onSigned, replacing } = checkCallOptions(options);
    const place = replacing && placeOf(replacing);
    const isOwn = !place || (place.chainId === this.chainId && place.sender === this.account);
    check(isOwn, 'a call can only replace a transaction of the same account and ledger');
    check(this.keys.length > 0, 'connect with a key to make calls', 'NO_KEY');
    const values = snapshot(fields, name, { files: true });
    const schema = await this.#schemaThatFits(contract, (candidate) => checkCall(candidate, name, values));
    const call = encodeCall(schema, name, await this.#deposit(schema, name, values));
    const draft = { contract, call, payment: this.#payment, idempotencyKey, onSigned, sequence: place?.sequence };
    return this.#lanes.inFreeLane(
      (lane) => signAndSubmit(this.#connection, this, this.#time, { ...draft, lane }),
      place?.lane,
    );
  }

  /**
   * Executes several calls atomically in one transaction. Each sees the changes of those before it.
   * @param {readonly {contract: string, name: string, value?: object}[]} calls 1 to 32; `value` has the fields
   * @param {CallOptions} [options]
   * @returns {Promise<FinalTransaction>} one that has succeeded; `receipt.parts` has the results
   * @throws {LedgerError} as `call` does; after a revert, `revertedPart` is the index of the call, from 0
   */
  async callAll(calls, options) {
    checkCallOptions(options); // before any deposit
    check(Array.isArray(calls) && calls.length > 0, 'callAll takes a list of at least one {contract, name, value}');
    const copies = calls.map(({ contract, name, value = {} }) => ({
      contract,
      name,
      value: snapshot(value, name, { files: true }),
    }));
    for (const { contract, name, value } of copies) {
      // before any of them makes a deposit
      await this.#schemaThatFits(contract, (candidate) => checkCall(candidate, name, value));
    }
    const parts = [];
    for (const { contract, name, value } of copies) {
      const schema = await this.schema(contract);
      const deposited = await this.#deposit(schema, name, value);
      parts.push({ contract, call: toHex(encodeCall(schema, name, deposited)) });
    }
    return this.call(BATCH, 'Batch', { calls: parts }, options);
  }

  /**
   * @param {Schema} schema
   * @param {string} name of the call
   * @param {object} fields
   */
  #deposit(schema, name, fields) {
    return withDeposits(this.#connection, schema, this.account, name, fields, async (parties) => {
      const members = await currentMembers(this.genesis, this.#minHeight(), () => this.#proveMembers());
      return requirePartyGateway(this.#connection, this, members, parties);
    });
  }

  async #proveMembers() {
    const schema = await this.schema('members');
    const stored = provenValue(await this.#proveState('members'), 'members', rowKey(schema, 'directory', undefined));
    checkProven(stored, 'the ledger has no members');
    return rowValue(schema, 'directory', stored).organisations;
  }

  /** The highest block that this client has verified or written to. */
  #minHeight() {
    return Math.max(verifiedHeight(this), this.#connection.writtenHeight);
  }

  /**
   * Reads an attachment that is visible to this account's organisation, or is about this account, and verifies it.
   * @param {string} commitment
   * @returns {Promise<import('./private-data.js').OpenAttachment>}
   * @throws {LedgerError} NotAParty; NOT_A_HOLDER at another organisation's gateway; BAD_PROOF if the gateway lies
   */
  async read(commitment) {
    return readAttachment(this.#connection, await this.schema('attachments'), commitment);
  }

  /**
   * Decodes the steps of an order with proven schemas, and computes the hash to sign from the same bytes.
   * @param {readonly import('./orders.js').Step[]} steps
   * @returns {Promise<import('./orders.js').ReadOrder>}
   * @throws {LedgerError} MALFORMED if a call cannot be read; or as `schema` does
   */
  readOrder(steps) {
    return readSteps(steps, (contract) => this.schema(contract));
  }

  /**
   * Resubmits the same signed transaction until it is final, for up to 150 seconds.
   * @param {SignedTransaction} transaction
   * @returns {Promise<FinalTransaction>} one that has succeeded
   * @throws {LedgerError} the contract's reason if the call reverts. INDETERMINATE has the `transaction`, which may be or
   *   become final: submit it again rather than sign another.
   */
  submit(transaction) {
    return submitUntilFinal(this.#connection, transaction, { isNew: false });
  }

  /**
   * Runs a query and returns the gateway's unverified result.
   * @param {string} contract
   * @param {string} name of the query
   * @param {object} [fields]
   * @returns {Promise<any>} undefined for an absent value
   */
  async query(contract, name, fields = {}) {
    const response = await this.#connection.json(`/v1/contracts/${contract}/queries/${name}`, snapshot(fields, name));
    return response.value;
  }

  /**
   * Waits until this client's queries include every block that was final on any node when it was called.
   * @returns {Promise<void>}
   * @throws {LedgerError} BUSY without a quorum of validators; NO_READ_BARRIER unless the engine has one, as `bft` does
   */
  async readBarrier() {
    this.#connection.sawBlock((await this.#connection.json('/v1/read-barrier', {})).height);
  }

  /**
   * Returns an opaque token that covers this client's calls, for another client's `awaitPosition`.
   * @returns {Promise<string>}
   */
  async positionToken() {
    return (await this.get('/v1/position')).token;
  }

  /**
   * Waits until this client's queries are at least as recent as another client's position token.
   * @param {string} token
   * @returns {Promise<void>}
   * @throws {LedgerError} BUSY if the node lacks its block after 10 seconds; MALFORMED; POSITION_MISMATCH
   */
  async awaitPosition(token) {
    this.#connection.sawBlock((await this.get('/v1/position', { after: String(token) })).height);
  }

  /**
   * Lists the rows of a table, or the events of one kind.
   * @param {string} contract
   * @param {string} name of the table or event
   * @param {ListOptions} [options]
   * @returns {Promise<RowPage>}
   */
  list(contract, name, options) {
    return this.get(`/v1/contracts/${contract}/rows/${name}`, options);
  }

  /**
   * Reads the gateway's unverified history of a table key, newest first.
   * @param {string} contract
   * @param {string} tableName
   * @param {unknown} [key] undefined for a single value
   * @param {{after?: string, limit?: number, partial?: boolean}} [options] the `next` of the page before, the maximum
   *   number of changes, and whether changes may be missing
   * @returns {Promise<KeyHistory>}
   * @throws {LedgerError} PRUNED if the page reaches blocks whose changes the gateway lacks, unless it may be partial
   */
  history(contract, tableName, key, { after, limit, partial } = {}) {
    return this.#history(contract, tableName, key, '', { after, limit, partial: partial ? 'true' : undefined });
  }

  /**
   * Reads the unverified value that a table key had at a height or a time.
   * @param {string} contract
   * @param {string} tableName
   * @param {unknown} key undefined for a single value
   * @param {{height?: number | bigint | string, time?: Date | string}} asOf one of the two
   * @returns {Promise<{exists: boolean, value?: any}>}
   * @throws {LedgerError} NOT_FINAL_YET or PRUNED if the gateway cannot decide it
   */
  async valueAsOf(contract, tableName, key, { height, time }) {
    const asOf = { height, time: time instanceof Date ? time.toISOString() : time };
    return this.#history(contract, tableName, key, '/value', asOf);
  }

  /**
   * @param {string} contract
   * @param {string} tableName
   * @param {unknown} key
   * @param {string} path
   * @param {QueryParameters} parameters
   */
  async #history(contract, tableName, key, path, parameters) {
    const wanted = snapshot(key, 'key');
    const keyIn = (/** @type {Schema} */ schema) => rowKey(schema, tableName, wanted);
    const encodedKey = keyIn(await this.#schemaThatFits(contract, keyIn)).slice(2); // without the table's number
    return this.get(`/v1/contracts/${contract}/history/${tableName}${path}`, { encodedKey, ...parameters });
  }

  /**
   * Yields each stream message once, reconnecting automatically. Falls back to polling if connections do not stay open.
   * @param {StreamKind} kind
   * @param {StreamOptions} [options]
   * @returns {AsyncGenerator<StreamMessage>}
   * @throws {LedgerError} LOST_HISTORY if the ledger has other blocks than those before the position; BEHIND if it lacks them
   */
  stream(kind, options = {}) {
    return new ResumingStream(this.#connection, kind, options).messages();
  }

  /**
   * @param {string} path below `/v1/proofs`
   * @param {QueryParameters} [parameters]
   * @returns {Promise<Proof>}
   */
  #prove(path, parameters = {}) {
    return fetchProof(this, path, parameters);
  }

  /**
   * Proves state that is no older than the blocks that this client has verified or written to.
   * @param {string} path below `/v1/proofs`
   * @param {QueryParameters} [parameters]
   */
  async #proveState(path, parameters) {
    const minHeight = this.#minHeight();
    const proof = await this.#prove(path, parameters);
    const message = `the gateway proves the state of block ${proof.height}, but this client has seen block ${minHeight}`;
    check(Number(proof.height) >= minHeight, message, 'STALE_PROOF');
    return proof;
  }

  /**
   * Returns the settings with which `verifyProof` checks files offline. If this client has only a genesis with one
   * validator, they have the gateway's latest block as the trust file.
   * @returns {Promise<Trust>}
   * @throws {LedgerError} as `verifyProof` does
   */
  currentTrust() {
    return currentTrust(this);
  }

  /**
   * Verifies a proof file with `currentTrust`. If it rests on the founder of a ledger that has other validators now,
   * the gateway is asked for its block, and the result `isConfirmed` if that is the same.
   * @param {Uint8Array} file is not sent
   * @returns {Promise<Proof & {isConfirmed?: boolean}>}
   * @throws {LedgerError} as `verifyProof` does
   */
  verifyProof(file) {
    return verifySavedProof(this, file);
  }

  /**
   * Checks that the block at a height is final.
   * @param {number | string} height
   * @returns {Promise<Proof>}
   * @throws {LedgerError} as `verifyProof` does
   */
  async proveBlock(height) {
    const proof = await this.#prove(`blocks/${height}`);
    checkProven(proof.height === String(height), 'the proof belongs to another block');
    return proof;
  }

  /**
   * Verifies that a transaction is final and has succeeded, and decodes it from the proof.
   * @param {string} id
   * @param {{anyOutcome?: boolean}} [options] `anyOutcome` also accepts one that has reverted, failed or was a repeat
   * @returns {Promise<ProvenTransaction>}
   * @throws {LedgerError} NO_EFFECT; or as `verifyProof` does
   */
  async proveTransaction(id, { anyOutcome = false } = {}) {
    const proof = await this.#prove(`transactions/${id}`);
    const transaction = proof.transactions.find((claimed) => claimed.id === id);
    const receipt = proof.receipts.find((claimed) => claimed.id === id);
    checkProven(transaction && receipt, 'the proof belongs to another transaction');
    if (receipt.status !== 'SUCCEEDED' && !anyOutcome) {
      const message = `the transaction is ${receipt.status}, and had no effect; to prove that, pass { anyOutcome: true }`;
      throw new LedgerError('NO_EFFECT', message, { id });
    }
    /** @type {SchemaSource[]} */
    const sources = [
      async (contract) => (this.#contracts.has(contract) ? this.schema(contract) : undefined),
      (contract) => this.#schemaAt(contract, proof.height),
    ];
    const call = await decodeRecord({ contract: transaction.contract, name: '', data: transaction.call }, sources);
    const events = await Promise.all(receipt.events.map((event) => decodeRecord(event, sources)));
    const revert = receipt.revert && (await decodeRecord(receipt.revert, sources));
    const message = revertMessage(revert);
    return {
      ...proof,
      id,
      status: receipt.status,
      sender: transaction.sender,
      call,
      events,
      revert,
      ...(message !== undefined && { message }),
      parts: await decodeParts(call, sources, events),
      revertedPart: receipt.revertedPart,
      revertPath: receipt.revertPath,
      ...(receipt.calls && { calls: receipt.calls }),
      ...(receipt.fee && { fee: receipt.fee }),
    };
  }

  /**
   * Returns a contract's proven schema as of a block.
   * @param {string} contract
   * @param {string} height
   * @returns {Promise<Schema | undefined>} undefined if it had none, or the ledger has no releases
   */
  async #schemaAt(contract, height) {
    if (!this.#contracts.has('registry') || !CONTRACT_ID.test(contract)) {
      return undefined;
    }
    return provenSchema(await this.#prove(`schemas/${contract}`, { height }), contract);
  }

  /**
   * Verifies the value of a table key as of the proof's `time`. The gateway can choose that, but not before a block
   * that this client has verified, or that the receipt of one of its calls names.
   * @param {string} contract
   * @param {string} tableName
   * @param {unknown} key
   * @returns {Promise<Proof & {value: any}>} `value` is null if the key has none
   * @throws {LedgerError} STALE_PROOF; or as `verifyProof` does
   */
  async proveRow(contract, tableName, key) {
    const wanted = snapshot(key, 'key');
    const keyIn = (/** @type {Schema} */ schema) => rowKey(schema, tableName, wanted);
    const stateKey = keyIn(await this.#schemaThatFits(contract, keyIn));
    const proof = await this.#proveState(`state/${contract}/${stateKey}`);
    const value = provenValue(proof, contract, stateKey);
    const valueIn = (/** @type {Schema} */ schema) => value && rowValue(schema, tableName, value);
    return { ...proof, value: valueIn(await this.#schemaThatFits(contract, valueIn)) };
  }

  /**
   * Verifies an asset of the built-in token, whose amounts the result parses and formats.
   * @param {string} id
   * @returns {Promise<import('./assets.js').Asset>}
   * @throws {LedgerError} NOT_FOUND; or as `verifyProof` does
   */
  async asset(id) {
    const { value } = await this.proveRow('token', 'assets', id);
    check(value, `there is no asset ${id}`, 'NOT_FOUND');
    return assetOf(id, value);
  }

  /**
   * Verifies an entry of an append-only log. The proof discloses no other entry.
   * @param {string} log
   * @param {number | string} index
   * @returns {Promise<Proof & {entry: import('./claims.js').LogEntry}>}
   * @throws {LedgerError} NOT_FOUND, which is not proven; or as `proveRow` does
   */
  async proveEntry(log, index) {
    const proof = await this.#proveState(`entries/${index}`, { log });
    const entry = proof.entries.find((claimed) => claimed.log === log && claimed.index === String(index));
    checkProven(entry, 'the proof belongs to another entry');
    return { ...proof, entry };
  }
}

/**
 * @param {Proof} proof
 * @param {string} space
 * @param {string} key in hexadecimal
 */
function provenValue({ values }, space, key) {
  const claim = values.find((claimed) => claimed.space === space && claimed.key === key);
  checkProven(claim, 'the proof belongs to another key');
  return claim.value;
}

/**
 * A mistyped option must not be ignored, since the call would then run twice.
 * @param {CallOptions} [options]
 */
function checkCallOptions(options = {}) {
  const known = ['idempotencyKey', 'onSigned', 'replacing'];
  const isValid = typeof options === 'object' && Object.keys(options).every((name) => known.includes(name));
  check(isValid, `the options are {${known.join(', ')}}`);
  return options;
}
