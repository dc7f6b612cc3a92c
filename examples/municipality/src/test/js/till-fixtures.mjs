// What the tests of the till share.
/** @import { Pass, SignedPass } from '../../main/resources/org/tallystick/examples/municipality/pages/till/types.js' */
import '../../../../../examples/municipality/application/src/test/js/browser.mjs';

export const CHAIN_ID = 'c4'.repeat(32);

/**
 * An empty fake `localStorage`. As in a browser, its items are its enumerable properties.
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
 * An offline pass without a signature.
 * @param {string} signer
 * @param {Partial<Pass>} [terms]
 * @returns {SignedPass}
 */
export function passOf(signer, terms) {
  /** @type {Pass} */
  const statement = {
    mode: 'UP_TO',
    product: { name: '' },
    amount: { measure: 'MONEY', units: 5_000 },
    number: 1,
    validUntil: '2027-03-08T10:00:00.000Z',
    ...terms,
  };
  return { ledger: CHAIN_ID, contract: 'entitlement', statement, signer, signatures: [] };
}
