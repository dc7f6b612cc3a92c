// Ed25519 keys, their storage in IndexedDB, and account ids. Keys are held by Web Crypto where possible. Otherwise they
// are portable: raw bytes with which ed25519.js signs.
import { ED25519, KEY_PREFIX, fromHex, join, sha256, sizedText, tag, toHex } from './bytes.js';
import { decodeSigner, publicKeyOfSeed, signWithSeed, verifySignature } from './ed25519.js';
import { LedgerError, check } from './errors.js';
import { bindMethods } from './objects.js';

/** @import { BytePart } from './bytes.js' */

/**
 * The plain data of a Key, which is all that structuredClone, postMessage and IndexedDB preserve.
 * @typedef {{secret: CryptoKey | ArrayBuffer, publicKey: string, account: string}} KeyData
 */

/**
 * @typedef {object} KeyOptions
 * @property {boolean} [portable] keeps the secret out of Web Crypto, for a browser that cannot store a CryptoKey.
 *   Any script of the same origin can read the secret of a portable key.
 */

const ALGORITHM = 'Ed25519';
const SEED_SIZE = 32;

/** The prefix of the 32-byte seed in a PKCS #8 Ed25519 key (RFC 8410). */
const PKCS8_HEADER = '302e020100300506032b657004220420';

const DATABASE = 'tallystick';
const KEY_STORE = 'keys';
const DEFAULT_NAME = 'key';

/** Throws UNSUPPORTED if the environment cannot sign or hash. */
export function requireCrypto() {
  check(globalThis.crypto?.subtle, 'there is no Web Crypto here: use HTTPS or loopback, or Node 20', 'UNSUPPORTED');
}

/** @param {Uint8Array} bytes */
function toBase64(bytes) {
  return btoa(String.fromCharCode(...bytes));
}

/** @param {string} text */
function fromBase64(text) {
  return Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
}

/** @param {string} text */
function fromBase64Url(text) {
  return fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
}

/**
 * Runs one key store request. The promise settles when it is durable.
 * @template T
 * @param {(store: IDBObjectStore) => IDBRequest<T>} makeRequest
 * @returns {Promise<T>}
 */
function inKeyStore(makeRequest) {
  return new Promise((resolve, reject) => {
    check(globalThis.indexedDB, 'only a browser can store keys; on a server use toPem and fromPem', 'UNSUPPORTED');
    const opening = indexedDB.open(DATABASE);
    opening.onupgradeneeded = () => opening.result.createObjectStore(KEY_STORE);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => {
      const database = opening.result;
      const transaction = database.transaction(KEY_STORE, 'readwrite', { durability: 'strict' });
      const request = makeRequest(transaction.objectStore(KEY_STORE));
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
      database.close(); // takes effect once the transaction completes
    };
  });
}

/** Whether Web Crypto generates cloneable Ed25519 keys, as storage requires. Firefox before 136 does not. */
async function hasNativeKeys() {
  try {
    const { privateKey } = await crypto.subtle.generateKey(ALGORITHM, false, ['sign', 'verify']);
    return structuredClone(privateKey).type === 'private';
  } catch {
    return false;
  }
}

/**
 * A portable key's seed is an ArrayBuffer, so that JSON serialisation cannot leak it.
 * @param {KeyData['secret'] | undefined} secret
 * @returns {secret is ArrayBuffer}
 */
function isSeed(secret) {
  return /** @type {ArrayBuffer | undefined} */ (secret)?.byteLength === SEED_SIZE;
}

/** @param {Uint8Array} pkcs8 */
async function portableKeyOf(pkcs8) {
  check(toHex(pkcs8.subarray(0, -SEED_SIZE)) === PKCS8_HEADER, 'expected the PKCS #8 encoding of an Ed25519 key');
  const seed = pkcs8.slice(-SEED_SIZE);
  return keyOf(seed.buffer, await publicKeyOfSeed(seed));
}

/**
 * @param {KeyData['secret']} secret
 * @param {Uint8Array} publicBytes
 */
async function keyOf(secret, publicBytes) {
  const publicKey = KEY_PREFIX + toHex(publicBytes);
  return new Key({ secret, publicKey, account: await accountOf(publicKey) });
}

/** An Ed25519 key. Obtain one with `generate`, `fromPem`, `fromSeed`, `load` or `from`. */
export class Key {
  /** @param {KeyData} data */
  constructor({ secret, publicKey, account }) {
    /** The Web Crypto private key, or the 32 bytes of a portable key. */
    this.secret = secret;
    /** As `ed25519:HEX`. */
    this.publicKey = publicKey;
    /** The id of the account whose initial key this is. */
    this.account = account;
    bindMethods(this, Key.prototype);
  }

  /**
   * Restores a key from the plain object produced by structuredClone, postMessage or IndexedDB.
   * @param {KeyData} clone
   * @returns {Key}
   * @throws {LedgerError} BAD_KEY if the secret is lost, as it is in JSON
   */
  static from(clone) {
    check(
      isSeed(clone.secret) || clone.secret?.type === 'private',
      'expected a Key or its structured clone; JSON cannot hold a key',
      'BAD_KEY',
    );
    return new Key(clone);
  }

  /**
   * Generates a key.
   * @param {KeyOptions & {exportable?: boolean}} [options] only an exportable or portable key can be written with `toPem`
   * @returns {Promise<Key>}
   */
  static async generate({ exportable = false, portable = false } = {}) {
    requireCrypto();
    if (portable || !(await hasNativeKeys())) {
      return Key.fromSeed(crypto.getRandomValues(new Uint8Array(SEED_SIZE)), { portable: true });
    }
    const pair = await crypto.subtle.generateKey(ALGORITHM, exportable, ['sign', 'verify']);
    return keyOf(pair.privateKey, new Uint8Array(await crypto.subtle.exportKey('raw', pair.publicKey)));
  }

  /**
   * Imports a key generated by `openssl genpkey -algorithm ed25519`. The Web Crypto key is non-extractable.
   * @param {string} text
   * @param {KeyOptions} [options]
   * @returns {Promise<Key>}
   * @throws {LedgerError} BAD_KEY
   */
  static async fromPem(text, { portable = false } = {}) {
    requireCrypto();
    try {
      const pkcs8 = fromBase64(text.replace(/-----.*?-----|\s/g, ''));
      if (portable || !(await hasNativeKeys())) {
        return await portableKeyOf(pkcs8);
      }
      // Web Crypto reveals the public key only for an extractable private key.
      const exportable = await crypto.subtle.importKey('pkcs8', pkcs8, ALGORITHM, true, ['sign']);
      const { x: publicKey = '' } = await crypto.subtle.exportKey('jwk', exportable);
      const secret = await crypto.subtle.importKey('pkcs8', pkcs8, ALGORITHM, false, ['sign']);
      return await keyOf(secret, fromBase64Url(publicKey));
    } catch (cause) {
      throw new LedgerError('BAD_KEY', 'expected an Ed25519 key in PEM, without a passphrase', { cause });
    }
  }

  /**
   * Derives a key from a 32-byte seed, like Java's `PrivateKey.fromSeed`.
   * @param {Uint8Array} seed
   * @param {KeyOptions} [options]
   * @returns {Promise<Key>}
   */
  static fromSeed(seed, options) {
    return Key.fromPem(toBase64(join(PKCS8_HEADER, [...seed])), options);
  }

  /**
   * Loads a named key from this browser's storage.
   * @param {string} [name]
   * @returns {Promise<Key | undefined>}
   */
  static async load(name = DEFAULT_NAME) {
    const stored = await inKeyStore((store) => store.get(name));
    return stored && Key.from(stored);
  }

  /**
   * Removes a key from this browser.
   * @param {string} [name]
   * @returns {Promise<void>}
   */
  static forget(name = DEFAULT_NAME) {
    return inKeyStore((store) => store.delete(name));
  }

  /**
   * Stores the key in this browser. Fails if the name is already in use.
   * @param {string} [name]
   * @returns {Promise<unknown>}
   */
  save(name = DEFAULT_NAME) {
    return inKeyStore((store) => store.add({ ...this }, name));
  }

  /**
   * Exports the private key in the `fromPem` format. Fails unless the key is portable or was generated as exportable.
   * @returns {Promise<string>}
   */
  async toPem() {
    const pkcs8 = isSeed(this.secret)
      ? join(PKCS8_HEADER, new Uint8Array(this.secret))
      : new Uint8Array(await crypto.subtle.exportKey('pkcs8', this.secret));
    return `${pemLine('BEGIN')}${toBase64(pkcs8)}\n${pemLine('END')}`;
  }

  /**
   * @param {Uint8Array<ArrayBuffer>} message
   * @returns {Promise<string>} the public key and its signature, as `ed25519:KEY:SIGNATURE`
   */
  async sign(message) {
    const signature = isSeed(this.secret)
      ? await signWithSeed(new Uint8Array(this.secret), message)
      : new Uint8Array(await crypto.subtle.sign(ALGORITHM, this.secret, message));
    return `${this.publicKey}:${toHex(signature)}`;
  }
}

/** @param {'BEGIN' | 'END'} boundary */
function pemLine(boundary) {
  return `-----${boundary} PRIVATE KEY-----\n`;
}

/**
 * Signs one message with several keys.
 * @param {readonly (Key | KeyData)[]} keys
 * @param {BytePart} message
 * @returns {Promise<string[]>} as `Key.sign` gives them, in the order of the keys' bytes, which the ledger demands
 */
export async function signWithAll(keys, message) {
  const signers = keys.map((key) => ('sign' in key ? key : Key.from(key)));
  const signatures = await Promise.all(signers.map((signer) => signer.sign(join(message))));
  return signatures.sort();
}

/** @param {string} publicKey as `ed25519:HEX` */
function publicBytesOf(publicKey) {
  return fromHex(publicKey.slice(KEY_PREFIX.length));
}

/**
 * Verifies a signature by the ledger's rules. Web Crypto is faster, but accepts small-order keys and rejects crafted
 * signatures that the ledger accepts. With such votes, one validator could invalidate every proof.
 * @param {string} publicKey as `ed25519:HEX`
 * @param {Uint8Array} signature
 * @param {BytePart} message
 * @returns {Promise<boolean>}
 */
export async function isSignedBy(publicKey, signature, message) {
  const [key, signed] = [publicBytesOf(publicKey), join(message)];
  const passesNatively = await crypto.subtle
    .importKey('raw', key, ALGORITHM, false, ['verify'])
    .then((verifier) => crypto.subtle.verify(ALGORITHM, verifier, join(signature), signed))
    .catch(() => false); // Ed25519 is unsupported, or the key was rejected
  return passesNatively ? decodeSigner(key) !== undefined : verifySignature(key, signature, signed);
}

/**
 * Returns the id of the account with this initial public key.
 * @param {string} publicKey as `ed25519:HEX`
 * @returns {Promise<string>}
 */
export async function accountOf(publicKey) {
  return sha256(tag('acct'), ED25519, publicBytesOf(publicKey));
}

/**
 * Returns the id of a contract's own account, such as the governors' joint account.
 * @param {string} contract
 * @returns {Promise<string>}
 */
export function contractAccount(contract) {
  return sha256(tag('contr'), sizedText(contract));
}
