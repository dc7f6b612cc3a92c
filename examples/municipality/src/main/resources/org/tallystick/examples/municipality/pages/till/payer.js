// The payment screens' view of the person that a phone pays for.
/** @import { Key } from '../../tallystick.js' */
/** @import { Quantity } from '../common/town.js' */
/** @import { OwnRight } from '../holder/phone.js' */
import { currentFamily, isForShops, isUsable, keyOfRight, memberAt } from '../holder/phone.js';
import { ensure } from '../kit/kit.js';

/** @typedef {{title: string, free: Quantity, key: Key}} Purse */

/**
 * @typedef {object} Payer
 * @property {string} name
 * @property {Purse[]} purses the person's; also the empty ones, or a shop would learn which these are
 * @property {Purse[]} allPurses of the whole household, also those that cannot pay now
 */

/** @param {OwnRight[]} rights */
function pursesOf(rights) {
  const own = rights.filter((right) => right.card && right.keyPurpose && isForShops(right));
  return Promise.all(
    own.map(async (right) => ({ title: right.offer.title, free: right.free, key: await keyOfRight(right) })),
  );
}

/**
 * Needs no connection.
 * @param {Record<string, string>} parameters `member` is the index of the person
 * @returns {Promise<Payer>}
 */
export async function payerOf({ member }) {
  const { name, rights } = memberAt(member);
  const purses = await pursesOf(rights.filter(isUsable));
  ensure(purses.length > 0, 'NothingToPayWith');
  const allPurses = await pursesOf(currentFamily().members.flatMap((other) => other.rights));
  return { name: name.split(' ')[0], purses, allPurses };
}
