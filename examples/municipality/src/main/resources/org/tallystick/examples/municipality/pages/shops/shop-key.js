// A point of sale derives its key from the shop's code, so a shop can have several. The code itself is not stored.
import { connectWith, keptKey, keyOfCode, ownKey, storageKey } from '../kit/kit.js';

/** The first character of a shop's code. */
export const CODE_KIND = 'S';

/**
 * Connects with a shop's key. Without a code, uses this tab's shop, or else the last shop used in this browser.
 * @param {string} [code]
 * @returns {Promise<void>}
 */
export async function connectAsShop(code) {
  const choice = storageKey('till');
  if (code) {
    const { account } = await keyOfCode(code);
    await ownKey(`till ${account}`, (options) => keyOfCode(code, '', options));
    sessionStorage.setItem(choice, account);
    localStorage.setItem(choice, account);
  }
  await connectWith(await ownKey(`till ${sessionStorage.getItem(choice) ?? localStorage.getItem(choice)}`));
}

/**
 * Whether a code is new to a browser that is already a shop's point of sale.
 * @param {string} code
 * @returns {Promise<boolean>}
 */
export async function isOfAnotherShop(code) {
  const { account } = await keyOfCode(code);
  return localStorage.getItem(storageKey('till')) !== null && !(await keptKey(`till ${account}`));
}
