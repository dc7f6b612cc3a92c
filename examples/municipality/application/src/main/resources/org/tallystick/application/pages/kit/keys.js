// Key storage in the browser. Keys never leave it.
import { Key } from '../../tallystick.js';
import { askToKeepStorage } from './browser.js';
import { refuse } from './errors.js';
import { storageKey } from './state.js';

/** @typedef {(options: {portable: boolean}) => Promise<Key>} KeyMaker such as a call of `keyOfCode` or `Key.fromSeed` */

/**
 * Loads a named key, generating it if necessary. Concurrent tabs get the same key.
 * @param {string} name
 * @param {KeyMaker} [make] a random key by default
 * @returns {Promise<Key>}
 * @throws NoStorage
 */
export function ownKey(name, make = Key.generate) {
  const place = storageKey(name);
  return withLock(async () => (await Key.load(place)) ?? store(place, make));
}

/**
 * Replaces a named key. The previous key is permanently lost.
 * @param {string} name
 * @param {KeyMaker} make
 * @returns {Promise<Key>}
 * @throws NoStorage, or what `make` throws, which leaves the old key in place
 */
export async function replaceKey(name, make) {
  await make({ portable: false });
  return withLock(() => store(storageKey(name), make));
}

/**
 * @param {string} name
 * @returns {Promise<Key | undefined>} the key that this browser keeps under the name, without making one
 */
export function keptKey(name) {
  return Key.load(storageKey(name));
}

/**
 * @param {string} name
 * @returns {Promise<void>}
 */
export function forgetKey(name) {
  return Key.forget(storageKey(name));
}

/**
 * @param {() => Promise<Key>} work
 * @returns {Promise<Key>}
 */
async function withLock(work) {
  return navigator.locks.request('keys', work);
}

/**
 * Reads the key back, because some browsers reject Web Crypto keys and others drop them silently.
 * @param {string} place
 * @param {KeyMaker} make
 */
async function store(place, make) {
  for (const portable of [false, true]) {
    const key = await make({ portable });
    const stored = await Key.forget(place)
      .then(() => key.save(place))
      .then(() => Key.load(place))
      .catch(() => undefined);
    if (stored) {
      askToKeepStorage();
      return stored;
    }
  }
  return refuse('NoStorage');
}
