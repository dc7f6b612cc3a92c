// The family that has activated this phone. The phone has one key to sign in and one for each right, so the ledger
// does not show which rights belong together.
/** @import { Key } from '../../tallystick.js' */
/** @import { Child, Family, Right } from '../types.js' */
import { refuse } from '../common/errors.js';
import { ownKey } from '../common/keys.js';
import { hasEnded } from '../common/rights.js';
import { ask } from '../common/server.js';

/** @type {Family | null} */
let family = null;

/**
 * Asks for the family of this phone.
 * @returns {Promise<Family | null>} null if the phone is not activated, or another has replaced it
 */
export async function loadFamily() {
  family = await ask('myFamily').catch((error) => {
    if (error.reason === 'NotSignedIn') {
      return null;
    }
    throw error;
  });
  return family;
}

/**
 * The family as it was last loaded.
 * @returns {Family}
 */
export function currentFamily() {
  return family ?? refuse('NotSignedIn');
}

/**
 * @param {string} index from an address, which must not hold a child's name
 * @returns {Child}
 * @throws NotFound
 */
export function childAt(index) {
  return currentFamily().children[Number(index)] ?? refuse('NotFound');
}

/**
 * The key with which this phone pays from a right. Each activation has its own.
 * @param {Right} right
 * @returns {Promise<Key>}
 */
export function keyOfRight(right) {
  return ownKey(`${currentFamily().edition} ${right.owner.person}`);
}

/**
 * Has the office put this phone's keys on the rights that lack them.
 * @returns {Promise<void>}
 */
export async function linkNewRights() {
  const rights = currentFamily().children.flatMap((child) => child.rights);
  const keys = [];
  for (const right of rights.filter((right) => !hasEnded(right))) {
    const { account } = await keyOfRight(right);
    if (!right.phone.includes(account)) {
      keys.push({ owner: right.owner, card: account });
    }
  }
  if (keys.length > 0) {
    await ask('linkKeys', { keys });
  }
}
