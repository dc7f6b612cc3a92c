// What the tests of the pages share.
/** @import { Pass, SignedPass } from '../../main/resources/org/tallystick/examples/municipality/types.js' */
import { readFileSync, readdirSync } from 'node:fs';

export const CHAIN_ID = 'c4'.repeat(32);
export const SHOPPING = { name: 'municipality/kindpakket/2027' };
export const SWIMMING = { name: 'municipality/stadjerspas/2027' };

/** The folder that the gateway serves as `/app/`. */
export const PAGES = new URL('../../main/resources/org/tallystick/examples/municipality/', import.meta.url);

/** The folder that the gateway serves as `/`. */
export const GATEWAY = new URL(
  '../../../../../p2p/gateway/src/main/resources/org/tallystick/gateway/',
  import.meta.url,
);

/**
 * The sources of all modules of the pages.
 * @returns {Map<string, string>} by their paths, such as `till/role.js`
 */
export function pageModules() {
  const paths = readdirSync(PAGES, { recursive: true, encoding: 'utf8' }).filter((path) => path.endsWith('.js'));
  return new Map(paths.map((path) => [path, readFileSync(new URL(path, PAGES), 'utf8')]));
}

/**
 * An empty stand-in for `localStorage`. As in a browser, its items are its enumerable properties.
 * @returns {Storage}
 */
export function memoryStorage() {
  const storage = Object.create({
    getItem: (/** @type {string} */ key) => storage[key] ?? null,
    setItem: (/** @type {string} */ key, /** @type {string} */ value) => Reflect.set(storage, key, value),
    removeItem: (/** @type {string} */ key) => Reflect.deleteProperty(storage, key),
  });
  return storage;
}

/**
 * A pass without a signature.
 * @param {string} signer
 * @param {Partial<Pass>} [terms]
 * @returns {SignedPass}
 */
export function passOf(signer, terms) {
  const statement = { scheme: SHOPPING, upTo: 5_000, number: '1', validUntil: '2027-03-08T10:00:00.000Z', ...terms };
  return { ledger: CHAIN_ID, contract: 'entitlement', statement, signer, signatures: [] };
}
