// The JavaScript client of Tallystick, for browsers and Node 20 or later.
// Values have the JSON form of docs/start/http.md, bytes the forms of docs/reference/formats.md.

/** Controls, format characters such as direction overrides, unusual spaces, blank letters, and private code points. */
const HIDDEN = new RegExp(
  '(?![ \\u00a0\\u202f])' +
    '[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Co}\\p{Z}\\u034f\\u115f\\u1160\\u17b4\\u17b5\\u2800\\u3164\\uffa0]',
  'gu',
);

/**
 * Makes text from the ledger or a gateway safe for a terminal, a log or a page, as Java's `SafeText.line` does.
 * @param {string} text
 * @returns {string} one line, in which each character that does not show as itself has become its JSON escape
 */
export function safeText(text) {
  const escape = (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return String(text).replace(HIDDEN, (hidden) => hidden.split('').map(escape).join(''));
}

/**
 * Why something failed. `reason` is a constant, such as BAD_PROOF or the name of a contract's reason. It and the message
 * are safe to print.
 */
export class LedgerError extends Error {
  constructor(reason, message, more = {}) {
    super(safeText(message ?? ''));
    Object.assign(this, more, { name: 'LedgerError', reason: safeText(reason) });
  }

  /** The error as plain data. Send this to a worker or a store: structuredClone drops the reason of any Error. */
  toJSON() {
    const { cause, ...members } = this;
    return { ...members, message: this.message };
  }
}

function check(holds, message, reason = 'MALFORMED') {
  if (!holds) throw new LedgerError(reason, message);
}

// Objects in the hands of frameworks

/** Ties the methods of an object to it, so that they also work through a Proxy, as in Vue, and as callbacks. */
function bindMethods(object, prototype) {
  for (const name of Object.getOwnPropertyNames(prototype).filter((name) => name !== 'constructor')) {
    Object.defineProperty(object, name, { value: object[name].bind(object), writable: true, configurable: true });
  }
}

/** Unlike instanceof, this also knows a Date of another frame or of a test runner's sandbox. */
const isDateObject = (value) => Object.prototype.toString.call(value) === '[object Date]';

/** Deeper than any record of a contract, so only a cycle reaches it. */
const MAX_DEPTH = 64;

/** Whether `Object.entries` misses data of an object: of a Map, a FormData, a Promise, or a class with getters. */
function hidesData(object) {
  if (Object.prototype.toString.call(object) !== '[object Object]') return true;
  const isData = ([name, { get, enumerable, value }]) =>
    name !== '__proto__' && (get || (enumerable && typeof value !== 'function'));
  for (let parent = Object.getPrototypeOf(object); parent; parent = Object.getPrototypeOf(parent)) {
    if (Object.entries(Object.getOwnPropertyDescriptors(parent)).some(isData)) return true;
  }
  return false;
}

/**
 * A plain copy of a value, which a form cannot change while it is signed. structuredClone rejects a Proxy.
 * Throws for what a copy or JSON would lose, since an optional field would then count as absent.
 */
function snapshot(value, path, depth = 0) {
  check(typeof value !== 'function', `${path}: expected a value, not a function or signal`);
  check(typeof value !== 'number' || Number.isFinite(value), `${path}: expected a whole number`);
  if (value === null || typeof value !== 'object') return value;
  check(depth < MAX_DEPTH, `${path.slice(0, 100)}: expected a value that does not contain itself`);
  if (isDateObject(value)) {
    check(!Number.isNaN(value.getTime()), `${path}: expected a time such as 2026-01-31T09:00:00Z`);
    return new Date(value);
  }
  if (Array.isArray(value)) return Array.from(value, (item, i) => snapshot(item, `${path}[${i}]`, depth + 1));
  if (typeof value.toJSON === 'function') return snapshot(value.toJSON(), path, depth + 1);
  check(!hidesData(value), `${path}: expected a plain object, not a Map, FormData, Promise, ref or class with getters`);
  const copyMember = ([name, member]) => [name, snapshot(member, `${path}.${name}`, depth + 1)];
  return Object.fromEntries(Object.entries(value).map(copyMember));
}

/** A field of a record. An absent one named `constructor` or `valueOf` is not the function that all objects inherit. */
const fieldOf = (record, name) => (typeof record[name] === 'function' ? undefined : record[name]);

function requireCrypto() {
  check(globalThis.crypto?.subtle, 'there is no Web Crypto here: use HTTPS or loopback, or Node 20', 'UNSUPPORTED');
}

// Bytes

const ZERO = '00'.repeat(32);
const utf8 = (text) => new TextEncoder().encode(text);
const fromUtf8 = (bytes) => new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
const times = (count, read) => Array.from({ length: count }, read);

export const toHex = (bytes) => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');

export function fromHex(hex) {
  check(
    typeof hex === 'string' && hex.length % 2 === 0 && !/[^0-9a-f]/i.test(hex),
    'expected pairs of hexadecimal digits',
  );
  return Uint8Array.from({ length: hex.length / 2 }, (_, i) => parseInt(hex.slice(2 * i, 2 * i + 2), 16));
}

/** Joins byte arrays, single bytes, hexadecimal texts, and lists of these. */
function join(...parts) {
  const all = parts
    .flat(Infinity)
    .map((part) => (typeof part === 'string' ? fromHex(part) : typeof part === 'number' ? [part] : part));
  const out = new Uint8Array(all.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of all) {
    out.set(part, at);
    at += part.length;
  }
  return out;
}

function uint(size, value) {
  check(BigInt(value) >= 0n && BigInt(value) < 1n << BigInt(8 * size), `${value} does not fit ${size} bytes`);
  return BigInt(value)
    .toString(16)
    .padStart(2 * size, '0');
}

const sized = (size, bytes) => [uint(size, bytes.length), bytes];
const tag = (name) => utf8(`tallystick/${name}`.padEnd(16));
const keyBytes = (key) => [1, key.slice('ed25519:'.length)];
const sha256 = async (...parts) => toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', join(parts))));

class Reader {
  at = 0;
  constructor(bytes) {
    this.all = bytes;
  }

  /** Reads a value that fills the bytes exactly. */
  static whole(bytes, read) {
    const input = new Reader(bytes);
    const value = read(input);
    check(input.at === bytes.length, 'bytes are left after the value');
    return value;
  }

  raw(size) {
    check(size >= 0 && this.at + size <= this.all.length, 'the bytes end too early');
    return this.all.subarray(this.at, (this.at += size));
  }

  big(size) {
    return BigInt(`0x${toHex(this.raw(size))}`);
  }

  uint(size, max = Number.MAX_SAFE_INTEGER) {
    const value = this.big(size);
    check(value <= max, `${value} is above ${max}`);
    return Number(value);
  }

  expect(...parts) {
    check(toHex(this.raw(join(parts).length)) === toHex(join(parts)), 'unknown mark or version');
  }
  hash() {
    return toHex(this.raw(32));
  }
  bytes(size, max) {
    return this.raw(this.uint(size, max));
  }
  text() {
    return fromUtf8(this.bytes(2));
  }
  list(size, read, max = 65_535) {
    return times(this.uint(size, max), read);
  }
  since(start) {
    return this.all.subarray(start, this.at);
  }

  key() {
    this.expect(1);
    return `ed25519:${this.hash()}`;
  }
}

// Values by schema

const NUMBERS = { long: [8, 1n << 63n], instant: [8, 1n << 63n], int: [4, 1n << 31n], amount: [8, 0n] };
const HEX = {
  hash: /^[0-9a-f]{64}$/,
  account: /^[0-9a-f]{64}$/,
  key: /^ed25519:[0-9a-f]{64}$/,
  signature: /^ed25519:[0-9a-f]{64}:[0-9a-f]{128}$/,
};
const NAME = { type: 'text', max: 64 };
const named = (operations) => ({ type: 'named', of: operations.map((one) => one.name) });
const isDate = (millis) => millis >= -62_135_596_800_000 && millis <= 253_402_300_799_999;
const instant = (millis) => (isDate(millis) ? new Date(Number(millis)).toISOString() : String(millis));

/** The bytes of a value. Numbers may also be BigInt or safe integers, and times Date. */
export const encode = (schema, type, value, path = 'value') => join(write(schema, type, snapshot(value, path), path));

/** The bytes of a call, as a transaction or a proposal has them. */
export const encodeCall = (schema, name, fields) =>
  encode(schema, named(schema.calls), { ...snapshot(fields, name), _type: name }, name);

function write(schema, { type, of, max }, value, path) {
  const expect = (holds, what) => check(holds, `${path}: expected ${what}`);
  if (Object.hasOwn(NUMBERS, type)) {
    const [size, offset] = NUMBERS[type];
    const number =
      type === 'instant' && (isDateObject(value) || /T.*(Z|[+-]\d\d:\d\d)$/.test(value)) ? +new Date(value) : value;
    expect(
      /^-?\d+$/.test(number) && (typeof number !== 'number' || Number.isSafeInteger(number)),
      type === 'instant' ? 'a time such as 2026-01-31T09:00:00Z' : 'a whole number',
    );
    expect(
      BigInt(number) >= -offset && BigInt(number) < 1n << BigInt(8 * size - 1),
      `a number in the range of ${type}`,
    );
    return uint(size, BigInt(number) + offset);
  } else if (Object.hasOwn(HEX, type)) {
    expect(typeof value === 'string' && HEX[type].test(value), `the form ${HEX[type].source}`);
    return value.replace('ed25519:', '01').replace(':', '');
  }
  switch (type) {
    case 'nothing':
      return [];
    case 'optional':
      return value == null ? 0 : [1, write(schema, of, value, path)];
    case 'boolean':
      expect(typeof value === 'boolean', 'true or false');
      return +value;
    case 'text':
      expect(
        typeof value === 'string' && !/[\0\p{Cs}]/u.test(value) && utf8(value).length <= max,
        `a text of at most ${max} bytes`,
      );
      return [utf8(value), 0];
    case 'bytes':
      expect(typeof value === 'string' && value.length <= 2 * max, `at most ${max} bytes in hexadecimal; '' for none`);
      return sized(2, fromHex(value));
    case 'list':
      expect(Array.isArray(value) && value.length <= max, `a list of at most ${max} items`);
      return [uint(2, value.length), value.map((item, i) => write(schema, of, item, `${path}[${i}]`))];
    case 'named': {
      const name = value?._type ?? (of.length === 1 && of[0]);
      expect(of.includes(name), `one of ${of.join(', ')}`);
      return [write(schema, NAME, name, path), write(schema, { type: name }, value, path)];
    }
  }
  const parts = schema.types[type];
  if (typeof parts[0] === 'string') {
    expect(parts.includes(value), `one of ${parts.join(', ')}`);
    return parts.indexOf(value);
  }
  const names = parts.map((field) => field.name);
  expect(
    value && typeof value === 'object' && Object.keys(value).every((name) => name === '_type' || names.includes(name)),
    `the fields ${names.join(', ')}`,
  );
  return parts.map((field) => write(schema, field, fieldOf(value, field.name), `${path}.${field.name}`));
}

/** The value that some bytes stand for. */
export const decode = (schema, type, bytes) => Reader.whole(bytes, (input) => read(schema, type, input));

/** A call as `{contract, name, value}`. */
export function decodeCall(schema, bytes) {
  const { _type: name, ...value } = decode(schema, named(schema.calls), bytes);
  return { contract: schema.contract, name, value };
}

function read(schema, { type, of, max }, input) {
  if (Object.hasOwn(NUMBERS, type)) {
    const number = input.big(NUMBERS[type][0]) - NUMBERS[type][1];
    check(number < 1n << 63n, 'an amount is too large');
    return type === 'int' ? Number(number) : type === 'instant' ? instant(number) : String(number);
  }
  switch (type) {
    case 'nothing':
      return null;
    case 'boolean':
      return input.uint(1, 1) === 1;
    case 'hash':
    case 'account':
      return input.hash();
    case 'key':
      return input.key();
    case 'signature':
      return `${input.key()}:${toHex(input.raw(64))}`;
    case 'bytes':
      return toHex(input.bytes(2, max));
    case 'optional':
      return input.uint(1, 1) ? read(schema, of, input) : null;
    case 'list':
      return input.list(2, () => read(schema, of, input), max);
    case 'text': {
      const size = input.all.indexOf(0, input.at) - input.at;
      check(size >= 0 && size <= max, `a text has at most ${max} bytes`);
      return fromUtf8(input.raw(size + 1).subarray(0, size));
    }
    case 'named': {
      const name = read(schema, NAME, input);
      check(of.includes(name), `${name} is none of ${of.join(', ')}`);
      return { _type: name, ...read(schema, { type: name }, input) };
    }
  }
  const parts = schema.types[type];
  if (typeof parts[0] === 'string') return parts[input.uint(1, parts.length - 1)];
  return Object.fromEntries(
    parts.map((field) => [field.name, read(schema, field, input)]).filter(([, value]) => value !== null),
  );
}

// Keys and signatures

/** An Ed25519 key. `publicKey` is `ed25519:…`; `account` is the id of the account that began with it. */
export class Key {
  constructor() {
    bindMethods(this, Key.prototype);
  }

  /**
   * The key that structuredClone, postMessage or IndexedDB has made a plain object of.
   * @param {{secret: CryptoKey, publicKey: string, account: string}} clone
   * @returns {Key}
   */
  static from({ secret, publicKey, account }) {
    check(secret?.type === 'private', 'expected a Key or its structured clone; JSON cannot hold a key', 'BAD_KEY');
    return Object.assign(new Key(), { secret, publicKey, account });
  }

  /** A new key. Only an exportable one can be written with toPem(). */
  static async generate({ exportable = false } = {}) {
    requireCrypto();
    const pair = await crypto.subtle.generateKey('Ed25519', exportable, ['sign', 'verify']);
    return Key.#of(pair.privateKey, new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey)));
  }

  /** Reads a key as `openssl genpkey -algorithm ed25519` writes it. It cannot be exported again. */
  static async fromPem(text) {
    requireCrypto();
    const bytes = (base64) => Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
    const load = (exportable) =>
      crypto.subtle.importKey('pkcs8', bytes(text.replace(/-----.*?-----|\s/g, '')), 'Ed25519', exportable, ['sign']);
    try {
      const { x } = await crypto.subtle.exportKey('jwk', await load(true));
      return await Key.#of(await load(false), bytes(x.replaceAll('-', '+').replaceAll('_', '/')));
    } catch (cause) {
      throw new LedgerError('BAD_KEY', 'expected an Ed25519 key in PEM, without a passphrase', { cause });
    }
  }

  /** The key that 32 secret bytes stand for, as Java's PrivateKey.fromSeed. */
  static fromSeed(seed) {
    return Key.fromPem(btoa(String.fromCharCode(...fromHex('302e020100300506032b657004220420'), ...seed)));
  }

  static async #of(secret, raw) {
    return Object.assign(new Key(), {
      secret,
      publicKey: `ed25519:${toHex(raw)}`,
      account: await accountOf(`ed25519:${toHex(raw)}`),
    });
  }

  static #stored(work) {
    return new Promise((resolve, reject) => {
      check(globalThis.indexedDB, 'only a browser keeps keys; on a server use toPem and fromPem', 'UNSUPPORTED');
      const open = indexedDB.open('tallystick');
      open.onupgradeneeded = () => open.result.createObjectStore('keys');
      open.onerror = () => reject(open.error);
      open.onsuccess = () => {
        const transaction = open.result.transaction('keys', 'readwrite', { durability: 'strict' });
        const request = work(transaction.objectStore('keys'));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = () => reject(transaction.error);
        open.result.close();
      };
    });
  }

  /** The key that this browser keeps under a name, or undefined. */
  static async load(name = 'key') {
    const kept = await Key.#stored((keys) => keys.get(name));
    return kept && Key.from(kept);
  }

  static forget(name = 'key') {
    return Key.#stored((keys) => keys.delete(name));
  }

  /** Keeps the key in this browser; fails rather than replace another. */
  save(name = 'key') {
    return Key.#stored((keys) => keys.add({ ...this }, name));
  }

  async toPem() {
    const base64 = btoa(String.fromCharCode(...new Uint8Array(await crypto.subtle.exportKey('pkcs8', this.secret))));
    return ['BEGIN', 'END'].map((mark) => `-----${mark} PRIVATE KEY-----\n`).join(`${base64}\n`);
  }

  /** The public key and its signature, as `ed25519:KEY:SIGNATURE`. */
  async sign(message) {
    return `${this.publicKey}:${toHex(new Uint8Array(await crypto.subtle.sign('Ed25519', this.secret, message)))}`;
  }
}

async function signAll(keys, ...message) {
  const signers = keys.map((key) => (key.sign ? key : Key.from(key)));
  return (await Promise.all(signers.map((signer) => signer.sign(join(message))))).sort();
}

async function isSigned(key, signature, ...message) {
  const verifier = await crypto.subtle.importKey('raw', fromHex(keyBytes(key)[1]), 'Ed25519', false, ['verify']);
  return crypto.subtle.verify('Ed25519', verifier, signature, join(message));
}

/** The id of the account that began with a public key. */
export const accountOf = (publicKey) => sha256(tag('acct'), 1, keyBytes(publicKey)[1]);

/** The account under which a contract acts, such as that of the governors together. */
export const contractAccount = (name) => sha256(tag('contr'), sized(2, utf8(name)));

/** Signs a transaction without a gateway; gives `{id, body, signatures}` for Client.submit. */
export async function signTransaction(
  { chainId, sender, lane, sequence, validUntil, contract, call, resourceLimit, attachments = [] },
  keys,
) {
  const body = join(
    1,
    chainId,
    sender,
    uint(2, lane),
    uint(8, sequence),
    uint(8, validUntil),
    sized(2, utf8(contract)),
    sized(4, call),
    uint(8, resourceLimit),
    sized(1, attachments),
  );
  const id = await sha256(tag('txid'), body);
  return { id, body: toHex(body), signatures: await signAll(keys, tag('tx/1'), chainId, id) };
}

const statementMessage = (chainId, schema, name, fields, signer) => [
  tag('state'),
  chainId,
  sized(2, utf8(schema.contract)),
  encode(schema, { type: 'named', of: [name] }, fields, name),
  signer,
];

/** Whether a `Signed<name>` has signatures and all are right. Whether their keys are the signer's is for the caller to check. */
export async function verifyStatement(chainId, schema, name, { statement, signer, signatures }) {
  const message = statementMessage(chainId, schema, name, statement, signer);
  const right = await Promise.all(
    signatures.map((one) => isSigned(one.slice(0, -129), fromHex(one.slice(-128)), ...message)),
  );
  return right.length > 0 && right.every(Boolean);
}

/** Signs a record for another account to submit; gives the value of a field `Signed<name>`. Needs no gateway. */
export async function signStatement(chainId, schema, name, fields, keys, signer = keys[0].account) {
  const statement = snapshot(fields, name);
  const signatures = await signAll(keys, ...statementMessage(chainId, schema, name, statement, signer));
  return { ledger: chainId, contract: schema.contract, statement, signer, signatures };
}

// Proofs

const proven = (holds, message) => check(holds, message, 'BAD_PROOF');

/** The names that validators and governors can have; none passes for several in a list. */
const WORD = '[A-Za-z0-9\\u00C0-\\u00D6\\u00D8-\\u00F6\\u00F8-\\u017F]+';
const MEMBER_NAME = new RegExp(`^'?${WORD}(?:(?:[ ._'-]| ')${WORD})*$`);

/** Reads a list of validators or governors, each of which begins with a name of its own. */
function readMembers(input, size, readRest) {
  const members = input.list(size, () => ({ name: fromUtf8(input.bytes(2, 64)), ...readRest() }));
  const distinct = (values) => new Set(values).size === members.length;
  check(members.length > 0 && members.every(({ name }) => MEMBER_NAME.test(name)), 'a name is missing or malformed');
  check(distinct(members.map(({ name }) => name.toLowerCase())), 'a name stands twice');
  check(distinct(members.map(({ key }) => key)), 'a key stands twice');
  return members;
}

/** Reads the governors, if there are any, and completes the configuration with them. */
function withGovernance(config, input, governed) {
  if (!governed) return { ...config, governors: [], bytes: join(config.bytes, 0) };
  const start = input.at;
  input.expect(1);
  const governors = readMembers(input, 1, () => ({ account: input.hash(), key: input.key() }));
  const rules = { threshold: input.uint(1), recoveryThreshold: input.uint(1), delayMs: input.uint(8) };
  return { ...config, governors, ...rules, bytes: join(config.bytes, 1, input.since(start)) };
}

/** The configuration of an epoch: validators, parameters and governors. */
const readConfig = (input) => withGovernance(readValidatorsAndParameters(input), input, input.uint(1, 1) === 1);

/** A genesis has other fields between the two. */
function readValidatorsAndParameters(input, between = () => {}) {
  let start = input.at;
  input.expect(1);
  const epoch = input.uint(8);
  const validators = readMembers(input, 2, () => ({ key: input.key(), node: input.key() }));
  const first = input.since(start);
  between();
  start = input.at;
  input.expect(1);
  input.raw(32);
  const lanes = input.uint(4);
  input.raw(12);
  input.bytes(2);
  return { epoch, validators, lanes, bytes: join(first, input.since(start)) };
}

/** Reads the bytes of a genesis. Its `chainId` is their hash: compare it with one that you trust. */
export async function readGenesis(bytes) {
  const chainId = await sha256(tag('chain'), bytes);
  return Reader.whole(bytes, (input) => {
    const version = input.uint(2, 2);
    const genesis = { chainId, network: input.text(), time: instant(input.big(8)), engine: input.text() };
    const config = readValidatorsAndParameters(input, () => [input.uint(1), input.list(4, () => input.key())]);
    genesis.contracts = input.list(4, () => ({
      name: input.text(),
      version: input.uint(4),
      schema: fromUtf8(input.bytes(4)),
    }));
    input.list(4, () => [
      input.raw(33),
      input.list(1, () => input.key()),
      input.uint(1),
      input.list(1, () => input.hash()),
    ]);
    genesis.config = withGovernance(config, input, version === 2);
    return genesis;
  });
}

/**
 * Reads a checkpoint: a final block and the configuration of its epoch, which a verifier trusts in place of the genesis.
 * @param {Uint8Array} bytes from `tallystick checkpoint`, or the `checkpoint` of a verified proof
 * @returns {{chainId: string, height: number, block: string, config: object}}
 */
export function readCheckpoint(bytes) {
  return Reader.whole(bytes, (input) => {
    input.expect(tag('check'), 1);
    return { chainId: input.hash(), height: input.uint(8), block: input.hash(), config: readConfig(input) };
  });
}

const writeCheckpoint = ({ chainId, height, block, config }) =>
  join(tag('check'), 1, chainId, uint(8, height), block, config.bytes);

/** What verification starts from: the checkpoint if there is one, else the genesis. */
function trustAnchor({ chainId, config }, checkpoint) {
  const trusted = checkpoint ? readCheckpoint(checkpoint) : { chainId, height: 0, block: ZERO, config };
  check(trusted.chainId === chainId, `the checkpoint is of the ledger ${trusted.chainId}`, 'WRONG_CHAIN');
  return trusted;
}

async function readHeader(bytes) {
  const hash = await sha256(tag('block'), bytes);
  return Reader.whole(bytes, (input) => {
    input.expect(0, 1);
    return {
      hash,
      chainId: input.hash(),
      height: input.uint(8),
      parent: input.hash(),
      timestamp: input.uint(8),
      proposer: input.key(),
      count: input.uint(4),
      transactionRoot: input.hash(),
      receiptRoot: input.hash(),
      stateRoot: input.hash(),
      historyRoot: input.hash(),
      config: input.hash(),
      nextConfig: input.hash(),
      engineFields: toHex(input.bytes(2)),
    };
  });
}

/** The names of the validators whose finalize votes a certificate of the engine bft holds. */
async function checkCertificate(header, certificate, { epoch, validators }) {
  const { view, votes } = Reader.whole(certificate, (input) => {
    input.expect(1, 0, header.chainId, uint(8, epoch), 1, 3, 3);
    const view = input.raw(8);
    proven(input.uint(8) === header.height && input.hash() === header.hash, 'the certificate is of another block');
    const bitmap = input.raw((validators.length + 7) >> 3);
    return {
      view,
      votes: validators
        .filter((_, i) => (bitmap[i >> 3] >> (i & 7)) & 1)
        .map((one) => ({ ...one, signature: input.bytes(2) })),
    };
  });
  proven(header.engineFields === uint(8, epoch), 'the block is of another epoch');
  proven(
    votes.length >= validators.length - Math.floor((validators.length - 1) / 3),
    'too few validators signed the block',
  );
  for (const { name, key, signature } of votes) {
    proven(
      await isSigned(
        key,
        signature,
        tag('cons1'),
        header.chainId,
        3,
        uint(8, epoch),
        view,
        uint(8, header.height),
        header.hash,
      ),
      `the signature of ${name} is wrong`,
    );
  }
  return votes.map((vote) => vote.name);
}

/** Checks the signatures of the governors of the epoch that a recovery ends, and describes it. */
async function checkRecovery(header, certificate, { governors, recoveryThreshold }, next) {
  const statement = join(1, uint(8, header.height - 1), header.parent, uint(8, header.timestamp), next.bytes);
  const signatures = new Map(
    Reader.whole(certificate, (input) => {
      input.expect(statement);
      return input.list(1, () => [input.key(), input.raw(64)]);
    }),
  );
  const message = join(tag('recov'), header.chainId, statement);
  const signers = governors.filter(({ key }) => signatures.has(key));
  proven(signers.length === signatures.size, 'a key that is no recovery key of its epoch signed the recovery');
  proven(signers.length >= recoveryThreshold, 'too few governors signed the recovery');
  for (const { key } of signers) {
    proven(await isSigned(key, signatures.get(key), message), 'a signature of the recovery is wrong');
  }
  return {
    id: await sha256(message),
    height: String(header.height - 1),
    signers: signers.map(({ name }) => name),
    validators: next.validators.map(({ name }) => name),
  };
}

/** Reads a path, and checks that it leads from an entry to the root of a list (RFC 6962). */
async function checkIncluded(input, entry, index, size, root) {
  const path = input.list(1, () => input.hash(), 64);
  const climb = async (at, count) => {
    if (count === 1) return sha256(0, entry);
    const left = 2 ** ((count - 1).toString(2).length - 1);
    const sibling = path.pop();
    proven(sibling, 'a path is too short');
    return at < left
      ? sha256(1, await climb(at, left), sibling)
      : sha256(1, sibling, await climb(at - left, count - left));
  };
  proven(
    index < size && (await climb(index, size)) === root && path.length === 0,
    'an entry is not in the block that it names',
  );
}

function readKeyProof(input) {
  const end = input.uint(1, 2);
  return { end, other: end === 2 && [input.hash(), input.hash()], siblings: input.list(2, () => input.hash(), 256) };
}

/** The state root that the bytes of a key proof lead to; `value` is null for a key without one. */
export async function stateRoot(space, key, value, proof) {
  const { end, other, siblings } = Reader.whole(proof, readKeyProof);
  const bits = (hash) => BigInt(`0x${hash}`).toString(2).padStart(256, '0').slice(0, siblings.length);
  const hashed = await sha256(tag('state'), sized(1, utf8(space)), key);
  proven(
    (end === 1) === (value !== null) && (!other || (other[0] !== hashed && bits(other[0]) === bits(hashed))),
    'the path is of another key',
  );
  let hash = end === 0 ? ZERO : await sha256(0, other || [hashed, await sha256(value)]);
  for (const [i, sibling] of siblings.entries()) {
    hash = await sha256(1, bits(hashed).at(-1 - i) === '0' ? [hash, sibling] : [sibling, hash]);
  }
  return hash;
}

async function readTransaction(bytes) {
  const input = new Reader(bytes);
  input.expect(1);
  const transaction = {
    chainId: input.hash(),
    sender: input.hash(),
    lane: input.uint(2),
    sequence: input.big(8),
    validUntil: input.big(8),
    contract: input.text(),
    call: input.bytes(4),
    resourceLimit: input.big(8),
    attachments: input.list(1, () => input.hash()),
  };
  return { id: await sha256(tag('txid'), input.since(0)), ...transaction };
}

function readReceipt(input) {
  const record = () => ({ contract: input.text(), name: input.text(), data: input.bytes(2) });
  input.expect(1);
  const place = { id: input.hash(), height: input.uint(8), index: input.uint(4) };
  const kind = input.uint(1, 3);
  const outcome =
    kind === 1
      ? { status: 'SUCCEEDED', result: input.bytes(2) }
      : kind === 2
        ? { status: 'REVERTED', revert: record() }
        : { status: 'FAILED', cause: input.uint(1) };
  return { ...place, ...outcome, resources: input.big(8), events: input.list(1, record) };
}

async function checkClaim(input, block, found) {
  const kind = input.uint(1);
  if (kind === 1) {
    const [index, bytes] = [input.uint(4), input.bytes(4)];
    await checkIncluded(input, bytes, index, block.count, block.transactionRoot);
    found.transactions.push(await readTransaction(bytes));
  } else if (kind === 2) {
    const bytes = input.bytes(4);
    const receipt = Reader.whole(bytes, readReceipt);
    await checkIncluded(input, bytes, receipt.index, block.count, block.receiptRoot);
    found.receipts.push(receipt);
  } else {
    proven(kind === 3, 'this client checks claims about transactions, receipts and state');
    const [space, key, value, start] = [
      input.text(),
      input.bytes(2),
      input.uint(1, 1) ? input.bytes(4) : null,
      input.at,
    ];
    readKeyProof(input);
    proven(
      (await stateRoot(space, key, value, input.since(start))) === block.stateRoot,
      'a value is not in the state of the block',
    );
    found.values.push({ space, key: toHex(key), value });
  }
}

function checkAgainstTrusted(trusted, height, hash) {
  const agrees = height !== trusted.height || [ZERO, hash].includes(trusted.block);
  proven(agrees, `block ${height} contradicts the checkpoint`);
}

/** Checks that a header is of this ledger and configuration, and above a height. */
async function checkBelongs(header, trusted, config, above) {
  proven(header.chainId === trusted.chainId, 'the proof is of another ledger');
  proven(
    header.config === (await sha256(tag('conf'), config.bytes)) && header.height > above,
    `block ${header.height} does not follow from what is trusted, epoch ${trusted.config.epoch}`,
  );
  checkAgainstTrusted(trusted, header.height, header.hash);
}

/** Follows the ends of epochs from the trusted one on; gives the last configuration and height, and the recoveries. */
async function checkSteps(input, trusted) {
  let { config } = trusted;
  let height = 0;
  const recoveries = [];
  for (let steps = input.uint(2, 4_096); steps > 0; steps--) {
    const [last, certificate, next] = [await readHeader(input.bytes(2)), input.bytes(4), readConfig(input)];
    const isBeforeCheckpoint = height === 0 && next.epoch > 0 && next.epoch <= trusted.config.epoch;
    if (isBeforeCheckpoint) continue;
    await checkBelongs(last, trusted, config, height);
    proven(last.height >= trusted.height, `the end of an epoch with block ${last.height} contradicts the checkpoint`);
    if (last.engineFields === toHex(utf8('recovery'))) {
      checkAgainstTrusted(trusted, last.height - 1, last.parent);
      recoveries.push(await checkRecovery(last, certificate, config, next));
    } else {
      await checkCertificate(last, certificate, config);
    }
    proven(
      last.nextConfig === (await sha256(tag('conf'), next.bytes)) && next.epoch === config.epoch + 1,
      'a block does not name the next validators',
    );
    [config, height] = [next, last.height];
  }
  return { config, height, recoveries };
}

async function checkProof(trusted, file) {
  const input = new Reader(file.subarray(0, -32));
  proven((await sha256(input.all)) === toHex(file.subarray(-32)), 'the file is damaged');
  input.expect(tag('proof'), 1);
  const { config, height, recoveries } = await checkSteps(input, trusted);
  const attested = await readHeader(input.bytes(2));
  await checkBelongs(attested, trusted, config, height);
  const signers = await checkCertificate(attested, input.bytes(4), config);
  const block = input.uint(1, 1) ? await readHeader(input.bytes(2)) : attested;
  if (block !== attested) {
    await checkIncluded(input, block.hash, block.height, attested.height, attested.historyRoot);
    checkAgainstTrusted(trusted, block.height, block.hash);
  }
  const found = { transactions: [], receipts: [], values: [] };
  for (let claims = input.uint(2, 1_000); claims > 0; claims--) await checkClaim(input, block, found);
  proven(input.at === input.all.length, 'bytes are left after the proof');
  const isNewer = attested.height > trusted.height;
  const newest = isNewer
    ? { chainId: trusted.chainId, height: attested.height, block: attested.hash, config }
    : trusted;
  return {
    height: String(block.height),
    hash: block.hash,
    time: instant(block.timestamp),
    signers,
    validators: config.validators.length,
    recoveries,
    checkpoint: writeCheckpoint(newest),
    ...found,
    file,
  };
}

/**
 * Checks a proof file through all changes of validators and governors.
 * @param {object} genesis from readGenesis
 * @param {Uint8Array} file
 * @param {object} [trust]
 * @param {Uint8Array} [trust.checkpoint] trusted in place of the genesis; no key of an earlier epoch counts then
 * @param {string[]} [trust.acceptRecoveries] ids of the recoveries to follow, as the present governors confirm them
 * @returns {Promise<object>} `{height, hash, time, signers, validators, recoveries, checkpoint, transactions, receipts,
 *   values}`. Show the `recoveries`, each `{id, height, signers, validators}`, and keep the `checkpoint` for next time.
 * @throws {LedgerError} BAD_PROOF; or RECOVERY_NOT_ACCEPTED, with the `recovery`
 */
export async function verifyProof(genesis, file, { checkpoint, acceptRecoveries = [] } = {}) {
  check(genesis.engine === 'bft', `this client checks proofs of the engine bft, not ${genesis.engine}`, 'UNSUPPORTED');
  const proof = await checkProof(trustAnchor(genesis, checkpoint), file).catch((cause) => {
    throw new LedgerError(cause.name === 'NotSupportedError' ? 'UNSUPPORTED' : 'BAD_PROOF', cause.message, { cause });
  });
  const recovery = proof.recoveries.find(({ id }) => !acceptRecoveries.includes(id));
  if (recovery) {
    const message =
      `the proof leads over recovery ${recovery.id} after block ${recovery.height}; ` +
      'accept it only if the present governors confirm its id';
    throw new LedgerError('RECOVERY_NOT_ACCEPTED', message, { recovery });
  }
  return proof;
}

// The gateway

/** SHA-256 of the schemas of the built-in contracts, as compact JSON without labels. They never change. */
const BUILT_IN = new Map([
  ['access', 'c93efc69ba1a0e91baaf4d45ca10891c278627b5f767336e035a9cedc23fb7c7'],
  ['accounts', 'ca3e05802dc35e3a23c2f84b21532a2bcbffdd764c7accbcf9e469e7f1d09c29'],
  ['attachments', '57dddb68b8859c6a39b3f0ca2bb123ff82f615a395865033483d9c4fbef0c213'],
  ['governance', '2debe11ffb2b5d3439bea5bbd68821d19975e1675a9cb53e135c0b28116a6c8e'],
  ['members', '2daafd7cc5f4bd688bfd5d27db59f9e9c5975ff9c41f3c202b67c88f7975ea59'],
  ['registry', 'af8978468fc6e2f128826f6eff9b0e9794fba8dad9dc679ebf9baeb1be7df720'],
  ['token', '2a514342582c167cf34369cecae3e5048f40fe23bcd2845e2275a91664de71ba'],
]);

/** How long a request is repeated at nodes that lack a block which this client has seen, in milliseconds. */
const BEHIND_PATIENCE = 10_000;

/** How long a stream polls after a proxy has held back its messages or the gateway had no place, in milliseconds. */
const POLLING_PERIOD = 300_000;

/** The streams to one host that keep a connection, in all tabs together. A browser has six connections for HTTP/1.1. */
const MAX_HELD_CONNECTIONS = 2;

/** Waits for a time, or until a signal aborts. */
function pause(millis, signal) {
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

const isPassing = (error) => error.reason === 'UNREACHABLE' || error.status === 429 || error.status >= 500;

/** The error for an answer that a proxy, a sign-in page or another server gave in the gateway's place. */
function notFromGateway({ status, type, url }) {
  const redirected = type === 'opaqueredirect' || (status >= 300 && status < 400);
  const lasting = redirected || (status >= 400 && status < 500 && status !== 408 && status !== 429);
  const message = `${redirected ? 'a redirect' : `status ${status}`} for ${url} is not from a gateway`;
  return new LedgerError(lasting ? 'PROXY_REJECTED' : 'UNREACHABLE', message, { status });
}

/**
 * Asks for the right to keep a connection to a host. The browser takes it back when the tab closes.
 * @returns {Promise<(() => void) | null>} the function that gives it back; null when other streams have them all
 */
async function holdConnection(origin) {
  const locks = globalThis.location && globalThis.navigator?.locks;
  if (!locks) return () => {};
  for (let place = 0; place < MAX_HELD_CONNECTIONS; place++) {
    const release = await new Promise((resolve) => {
      const hold = (lock) => (lock ? new Promise((giveBack) => resolve(giveBack)) : resolve(null));
      locks.request(`tallystick stream ${place} ${origin}`, { ifAvailable: true }, hold).catch(() => resolve(null));
    });
    if (release) return release;
  }
  return null;
}

function search(parameters) {
  const pairs = Object.entries(parameters).flatMap(([name, values]) =>
    [values ?? []].flat().map((value) => [name, value]),
  );
  return `?${new URLSearchParams(pairs)}`;
}

/**
 * Connects to the gateway at a URL, with its path prefix if it has one; in a page the URL may be relative. Options:
 * `chainId`, the ledger that you mean; without it the gateway's word is taken for it.
 * `key`, or `keys` and `account`, to sign in and to make calls. `now`, a clock in Unix milliseconds.
 * `checkpoint` and `acceptRecoveries`, as verifyProof takes them, for all proofs of this client.
 */
export async function connect(
  url,
  {
    chainId,
    key,
    keys = key ? [key] : [],
    account = keys[0]?.account,
    now = Date.now,
    checkpoint,
    acceptRecoveries = [],
  } = {},
) {
  requireCrypto();
  const { origin, pathname } = new URL(url, globalThis.location?.href);
  const base = origin + pathname.replace(/\/+$/, '');
  const client = Object.assign(new Client(), { origin, url: base, keys: [...keys], account, now });
  client.chainId = chainId ?? (await client.health()).chainId;
  const [genesis] = await Promise.all([client.get('/v1/genesis'), client.refresh()]);
  client.genesis = await readGenesis(fromHex(genesis.encoded));
  check(
    client.genesis.chainId === client.chainId,
    `the gateway serves the ledger ${client.genesis.chainId}`,
    'WRONG_CHAIN',
  );
  client.trust = { checkpoint, acceptRecoveries };
  trustAnchor(client.genesis, checkpoint);
  return client;
}

class Client {
  #statement = { until: 0 };
  #trusted = new Map();
  #lanes = new Set();
  #contracts = new Map();
  /** The highest block that a call or a stream has shown. Nodes that lack it do not answer this client. */
  #height = 0;

  constructor() {
    bindMethods(this, Client.prototype);
    Object.defineProperty(this, 'contracts', { get: () => this.#contracts }); // so that a frozen client can refresh
    for (const name of ['genesis', 'trust']) {
      // not enumerable, as a deep freeze fails on their bytes
      Object.defineProperty(this, name, { writable: true, configurable: true });
    }
  }

  /** What follows `Authorization: Bearer`; valid for at least two more minutes. */
  async token() {
    if (this.#statement.until - this.now() < 120_000) {
      const until = this.now() + 300_000;
      const signatures = await signAll(
        this.keys,
        tag('read1'),
        this.chainId,
        sized(2, utf8(this.origin)),
        this.account,
        uint(8, until),
      );
      this.#statement = {
        until,
        token: [this.account, until, ...signatures.flatMap((one) => one.split(':').slice(1))].join('.'),
      };
    }
    return this.#statement.token;
  }

  #reach(promise) {
    return promise.catch((cause) => {
      throw new LedgerError('UNREACHABLE', `${this.url} does not answer`, { cause });
    });
  }

  /** A redirect is not followed: it would turn a POST into a GET, and the statement is for this origin. */
  #send(path, options) {
    return this.#reach(fetch(this.url + path, { ...options, cache: 'no-store', redirect: 'manual' }));
  }

  /** The gateway's response to one request, which is a POST if it has a body. Throws its problem. */
  async #fetchOnce(path, body, signal) {
    const headers = {};
    if (body) headers['content-type'] = 'application/json';
    if (this.keys.length) headers.authorization = `Bearer ${await this.token()}`;
    if (this.#height) headers['ledger-min-height'] = String(this.#height);
    const response = await this.#send(path, { method: body ? 'POST' : 'GET', headers, body, signal });
    const type = response.headers.get('content-type') ?? '';
    if (response.ok && !type.startsWith('text/html')) return response;
    const problem = await response.json().catch(() => null);
    if (!type.startsWith('application/problem+json') || !problem?.reason) throw notFromGateway(response);
    throw new LedgerError(problem.reason, problem.detail, { status: response.status, revert: problem.revert });
  }

  /** The same, repeated while the node is behind: it catches up, or the load balancer picks another. */
  async #fetch(path, json) {
    const body = json && JSON.stringify(json, (_, value) => (typeof value === 'bigint' ? String(value) : value));
    for (const end = Date.now() + BEHIND_PATIENCE; ; await pause(200)) {
      try {
        return await this.#fetchOnce(path, body, AbortSignal.timeout(45_000));
      } catch (error) {
        if (error.reason !== 'BEHIND' || Date.now() >= end) throw this.#told(error);
      }
    }
  }

  /** Gives back an error for the caller. If it says that blocks are lost, forgets what was learnt from them. */
  #told(error) {
    if (error.reason === 'BEHIND' || error.reason === 'LOST_HISTORY') {
      this.#height = 0;
      this.#trusted.clear();
    }
    return error;
  }

  #saw(height) {
    this.#height = Math.max(this.#height, Number(height) || 0);
  }

  async #post(path, json) {
    return this.#reach((await this.#fetch(path, json)).json());
  }

  /** The gateway's JSON for a path, such as `/v1/blocks`. */
  get(path, parameters) {
    return this.#post(parameters ? path + search(parameters) : path);
  }

  /** The answer of the host's WebApplication to an operation. */
  app(operation, fields = {}) {
    return this.#post(`/app/${operation}`, fields);
  }

  /** The node's health and the id of its ledger. Needs no key. */
  async health() {
    const response = await this.#send('/health/live', { signal: AbortSignal.timeout(45_000) });
    const report = await response.json().catch(() => null);
    if (report?.chainId) return report;
    if (report?.reason) throw new LedgerError(report.reason, report.detail, { status: response.status });
    throw notFromGateway(response);
  }

  /** Reads `contracts` again: the schemas as the gateway shows them, by name. Needed for the calls of a new version. */
  async refresh() {
    this.#contracts = new Map((await this.get('/v1/contracts')).contracts.map((one) => [one.contract, one]));
  }

  /** A schema that is safe to sign with: built in, part of the genesis, or proven. Labels of built-in ones are the gateway's. */
  async schema(name) {
    if (!this.contracts.has(name)) await this.refresh();
    const shown = this.contracts.get(name);
    check(
      shown,
      `there is no contract ${name}; there are ${[...this.contracts.keys()].join(', ')}`,
      'UNKNOWN_CONTRACT',
    );
    if (this.#trusted.get(name)?.version !== (shown.version ?? 0)) {
      const first = this.genesis.contracts.find((one) => one.name === name && one.version === shown.version)?.schema;
      const builtIn = !first && BUILT_IN.get(name) === (await sha256(utf8(JSON.stringify({ ...shown, labels: {} }))));
      this.#trusted.set(name, builtIn ? shown : JSON.parse(first || (await this.#provenSchema(name))));
    }
    return this.#trusted.get(name);
  }

  async #provenSchema(name) {
    const { value } = await this.#proveValue(`schemas/${name}`, '', toHex(utf8(`s${name}`)));
    proven(value, `the ledger has no schema of ${name}`);
    return fromUtf8(value);
  }

  /** Signs a call once, submits it, and gives the final transaction. Throws the contract's reason if it reverts. */
  async call(contract, name, fields = {}) {
    check(this.keys.length, 'connect with a key to make calls', 'NO_KEY');
    const values = snapshot(fields, name);
    const call = encodeCall(await this.schema(contract), name, values);
    while (this.#lanes.size >= Math.min(this.genesis.config.lanes, 64)) await pause(20);
    let own = 0;
    while (this.#lanes.has(own)) own++;
    this.#lanes.add(own);
    try {
      const { lane, sequence, resourceLimit, validUntil } = await this.get(`/v1/accounts/${this.account}/lanes/${own}`);
      const left = Math.min(Date.parse(validUntil) - this.now(), 600_000); // else a gateway could keep the call for later
      check(left > 0, "this clock is ahead of the gateway's", 'EXPIRED');
      const until = this.now() + Math.round(left * (1 - Math.random() / 4)); // else it could make this call equal an earlier one
      const body = {
        chainId: this.chainId,
        sender: this.account,
        lane,
        sequence,
        validUntil: until,
        contract,
        call,
        resourceLimit,
      };
      return await this.#submit(await signTransaction(body, this.keys), true);
    } finally {
      this.#lanes.delete(own);
    }
  }

  /**
   * Sends the same signed transaction until it is final, for 150 seconds; gives and throws as call(). INDETERMINATE has the
   * `transaction`, which may be or become final: submit it again rather than sign another.
   */
  submit(transaction) {
    return this.#submit(transaction, false);
  }

  async #submit(transaction, unsent) {
    const { id, body, signatures } = transaction;
    let cause;
    for (let end = Date.now() + 150_000, first = unsent; Date.now() < end; first = false) {
      try {
        const { status, detail, receipt } = await this.#post('/v1/transactions', { body, signatures });
        this.#saw(receipt?.height);
        if (status === 'SUCCEEDED') return { id, status, receipt };
        if (receipt) throw new LedgerError(receipt.revert?.name ?? status, detail, { revert: receipt.revert, id });
      } catch (error) {
        cause = error;
        if (error.id || (first && !isPassing(error))) throw error;
        if (!isPassing(error)) break; // an earlier attempt may have reached other nodes
      }
      await pause(1_000);
    }
    throw new LedgerError(
      'INDETERMINATE',
      `it is not known whether transaction ${id} is final: ${cause?.message ?? 'it is pending'}`,
      { id, transaction, cause },
    );
  }

  /** The gateway's answer to a query; undefined for an absent value. */
  async query(contract, name, fields = {}) {
    return (await this.#post(`/v1/contracts/${contract}/queries/${name}`, snapshot(fields, name))).value;
  }

  /** `{rows, height, position, next}` of a table or event. Options: `where`, `order`, `after`, `limit`. */
  list(contract, name, options) {
    return this.get(`/v1/contracts/${contract}/rows/${name}`, options);
  }

  /**
   * Yields the messages of a stream, each once, and reconnects by itself. Where it cannot keep a connection, it polls.
   * Throws LOST_HISTORY if the ledger has other blocks than those before the position, and BEHIND if it lacks them.
   * @param {'blocks' | 'events' | 'rows'} kind
   * @param {object} [options]
   * @param {string | number} [options.from] the last position handled, that of a list, or a height; else the next block
   * @param {string} [options.contract] only the messages of this contract
   * @param {string} [options.name] only this event or table
   * @param {AbortSignal} [options.signal] ends the stream
   * @param {(connected: boolean, error?: LedgerError) => void} [options.onConnection]
   * @param {number} [options.patience] how long to wait for a node that has not reached the position, in milliseconds
   * @returns {AsyncGenerator<{data: any, position: string}>}
   */
  async *stream(kind, { from, contract, name, signal, onConnection = () => {}, patience = 60_000 } = {}) {
    let connected = false;
    let pollUntil = 0;
    let behindSince = null;
    while (!signal?.aborted) {
      const starting = from == null; // a poll gets the position first, so that a failed connection skips nothing
      const release = starting || Date.now() < pollUntil ? null : await holdConnection(this.origin);
      const path = `/v1/streams/${kind}${search({ from, contract, name, wait: release ? null : false })}`;
      let delay = 500 + 1_000 * Math.random();
      try {
        for await (const { id, event, data, retry } of this.#messages(path, signal, release ? 5_000 : 15_000)) {
          const json = data && JSON.parse(data);
          if (event && json.reason === 'EXPIRED') break;
          if (event) throw new LedgerError(json.reason, json.detail, { status: json.status });
          if (!connected) onConnection(true);
          connected = true;
          behindSince = null;
          from = id ?? from;
          if (retry) delay = starting ? 0 : Math.min(Number(retry), 5_000);
          if (json) {
            this.#saw(json.height);
            yield { data: json, position: id };
          }
        }
      } catch (error) {
        if (signal?.aborted) return;
        connected = false;
        onConnection(false, error);
        if (release && (error.silent || error.reason === 'BUSY')) pollUntil = Date.now() + POLLING_PERIOD;
        if (error.reason === 'BEHIND') behindSince ??= Date.now();
        const waitedInVain = error.reason === 'BEHIND' && Date.now() - behindSince >= patience;
        if (waitedInVain || !isPassing(error)) throw this.#told(error);
      } finally {
        release?.();
      }
      await pause(delay, signal);
    }
  }

  /** The server-sent events of one response, each as its fields. A time without any bytes ends it with `silent`. */
  async *#messages(path, signal, firstMillis) {
    const link = new AbortController();
    const abort = () => link.abort();
    const within = (millis, promise) =>
      new Promise((resolve, reject) => {
        const silence = () => reject(new LedgerError('UNREACHABLE', `${this.url} has sent nothing`, { silent: true }));
        const timer = setTimeout(silence, millis);
        promise.then(resolve, reject).finally(() => clearTimeout(timer));
      });
    if (signal?.aborted) return;
    signal?.addEventListener('abort', abort);
    try {
      const response = await within(firstMillis, this.#fetchOnce(path, undefined, link.signal));
      if (!response.headers.get('content-type')?.startsWith('text/event-stream')) throw notFromGateway(response);
      const reader = response.body.getReader();
      const decoder = new TextDecoder();
      let rest = '';
      for (let millis = firstMillis; ; millis = 15_000) {
        // three heartbeats
        const { done, value } = await within(millis, this.#reach(reader.read()));
        if (done) return;
        const messages = (rest + decoder.decode(value, { stream: true })).split('\n\n');
        rest = messages.pop();
        for (const message of messages) {
          if (signal?.aborted) return;
          yield Object.fromEntries(message.split('\n').map((line) => line.split(/: (.*)/s)));
        }
      }
    } finally {
      signal?.removeEventListener('abort', abort);
      abort();
    }
  }

  /** The bytes for a path, such as a proof file or a piece of an attachment. */
  async bytes(path) {
    return new Uint8Array(await this.#reach((await this.#fetch(path)).arrayBuffer()));
  }

  async #prove(path) {
    const { epoch } = trustAnchor(this.genesis, this.trust.checkpoint).config;
    const file = await this.bytes(`/v1/proofs/${path}${epoch > 0 ? `?since=${epoch}` : ''}`);
    return verifyProof(this.genesis, file, this.trust);
  }

  async #proveValue(path, space, key) {
    const proof = await this.#prove(path);
    const held = proof.values.find((one) => one.space === space && one.key === key);
    proven(held, 'the proof is of another key');
    return { ...proof, value: held.value };
  }

  /** Checks that the block at a height is final; gives what verifyProof gives. */
  async proveBlock(height) {
    const proof = await this.#prove(`blocks/${height}`);
    proven(proof.height === String(height), 'the proof is of another block');
    return proof;
  }

  /** Checks that a transaction is final; adds its `status`, `sender`, `call`, `events` and `revert`, all read from the proof. */
  async proveTransaction(id) {
    const proof = await this.#prove(`transactions/${id}`);
    const [transaction, receipt] = [proof.transactions, proof.receipts].map((all) => all.find((one) => one.id === id));
    proven(transaction && receipt, 'the proof is of another transaction');
    const record = async ({ contract, name, data }) => {
      const schema = this.contracts.has(contract) && (await this.schema(contract));
      try {
        return name ? { contract, name, value: decode(schema, { type: name }, data) } : decodeCall(schema, data);
      } catch {
        return { contract, name, encoded: toHex(data) }; // no schema describes these bytes
      }
    };
    return {
      ...proof,
      id,
      status: receipt.status,
      sender: transaction.sender,
      call: await record({ contract: transaction.contract, name: '', data: transaction.call }),
      events: await Promise.all(receipt.events.map(record)),
      revert: receipt.revert && (await record(receipt.revert)),
    };
  }

  /** Checks the `value` of a key in a table, null when it has none. It held at the proof's `time`, which a gateway can choose. */
  async proveRow(contract, table, key) {
    const wanted = snapshot(key, 'key');
    const schema = await this.schema(contract);
    const index = schema.tables.findIndex((one) => one.name === table);
    check(index >= 0, `${contract} has the tables ${schema.tables.map((one) => one.name).join(', ')}`);
    const stateKey = toHex(join(index + 1, encode(schema, schema.tables[index].key, wanted, 'key')));
    const proof = await this.#proveValue(`state/${contract}/${stateKey}`, contract, stateKey);
    return { ...proof, value: proof.value && decode(schema, schema.tables[index].value, proof.value) };
  }
}
