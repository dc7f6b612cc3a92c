// This phone and its family. The sign-in key and one key per entitlement are derived from the recovery code, so shops
// cannot link entitlements.
/** @import { SignedStatement } from '../../tallystick.js' */
/** @import { Offer, Quantity, SchemeName } from '../common/town.js' */
import { Key } from '../../tallystick.js';
import {
  connectWith,
  isUnreachable,
  keyOfCode,
  read,
  readOrRecall,
  refuse,
  session,
  signFreshStatement,
  storageKey,
  write,
} from '../kit/kit.js';
import { openLetter } from './sealed-letter.js';

/**
 * As `BeneficiaryOperations.OwnRight`.
 * @typedef {object} OwnRight
 * @property {string} id
 * @property {SchemeName} scheme
 * @property {Offer} offer
 * @property {'WAITING' | 'ACTIVE' | 'PAUSED' | 'CLOSED'} state
 * @property {string} first
 * @property {string} last
 * @property {boolean} hasEnded
 * @property {boolean} blocked
 * @property {Quantity} granted
 * @property {Quantity} left
 * @property {Quantity} free
 * @property {Quantity} onPaper
 * @property {Quantity} awaited
 * @property {string} [keyPurpose]
 * @property {string} [card]
 */

/** @typedef {{name: string, rights: OwnRight[]}} OwnMember */
/** @typedef {{name: string, ibanEnd?: string, accountChanged?: string, hasPasskey: boolean, members: OwnMember[]}} OwnFamily */

/**
 * The browser's stored state. It is written before each request, so that an interrupted step can be retried.
 * @typedef {object} KeptPhone
 * @property {string} code the recovery code
 * @property {string} [via] the letter's or old phone's code, until all rights have come over
 * @property {boolean} [isNoted] whether the parent has said that the code is written down
 */

/** The service batches at most 30 calls, including one of its own. */
const DEEDS_IN_A_REQUEST = 25;

/** @type {OwnFamily | null} */
let family = null;

/** @returns {KeptPhone | null} */
export function keptPhone() {
  return JSON.parse(localStorage.getItem(storageKey('phone')) ?? 'null');
}

/** @param {KeptPhone} phone */
export function keepPhone(phone) {
  localStorage.setItem(storageKey('phone'), JSON.stringify(phone));
}

/**
 * Connects using this phone's key, or else a key unknown to the town.
 * @returns {Promise<void>}
 */
export async function connectAsPhone() {
  const phone = keptPhone();
  await connectWith(await (phone ? keyOfCode(phone.code) : Key.generate()));
}

/**
 * Loads the family and binds each entitlement to this phone's key. Falls back to cached data when offline.
 * @returns {Promise<OwnFamily | null>} null if the phone is not activated, is blocked, or has been replaced
 */
export async function loadFamily() {
  family = keptPhone() && (await askFamily());
  try {
    if (family && (await takeRights(family.members.flatMap((member) => member.rights)))) {
      family = await askFamily();
    }
  } catch (error) {
    if (!isUnreachable(error)) {
      throw error;
    }
  }
  for (const right of family?.members.flatMap((member) => member.rights) ?? []) {
    if (right.card && right.card !== (await keyOfRight(right)).account) {
      delete right.card; // still held by a previous phone
    }
  }
  return family;
}

/** @returns {Promise<OwnFamily | null>} */
function askFamily() {
  return readOrRecall('MyFamily').catch((error) => (error.reason === 'NotAllowed' ? null : Promise.reject(error)));
}

/**
 * Links new entitlements and transfers those still held by the old phone.
 * @param {OwnRight[]} rights
 * @returns {Promise<boolean>} whether there were any
 */
async function takeRights(rights) {
  const { via, ...phone } = keptPhone() ?? refuse('NotAllowed');
  const keys = [];
  const moves = [];
  for (const right of rights.filter(({ keyPurpose }) => keyPurpose)) {
    const possession = () => signWithRight(right, 'Possession', { right: right.id, medium: 'PHONE' });
    const oldKey = via && (await keyOfCode(via, right.keyPurpose));
    if (!right.card && !right.hasEnded) {
      keys.push(await possession());
    } else if (oldKey && right.card === oldKey.account) {
      const deed = { _type: 'Move', phone: await possession() };
      moves.push(await signFreshStatement(session.client, 'entitlement', 'Instruction', { deed }, oldKey));
    }
  }
  for (let start = 0; start < moves.length; start += DEEDS_IN_A_REQUEST) {
    await write('RelayDeeds', { instructions: moves.slice(start, start + DEEDS_IN_A_REQUEST) });
  }
  for (let start = 0; start < keys.length; start += DEEDS_IN_A_REQUEST) {
    await activate(keys.slice(start, start + DEEDS_IN_A_REQUEST), phone.code);
  }
  keepPhone(phone);
  return keys.length + moves.length > 0;
}

/**
 * Uses the letter's key to transfer entitlements to this phone's keys.
 * @param {SignedStatement[]} possessions
 * @param {string} recoveryCode
 */
async function activate(possessions, recoveryCode) {
  const { sealedLetter } = await read('LetterStanding');
  const key = await keyOfCode(await openLetter(sealedLetter ?? refuse('NotAllowed'), recoveryCode));
  const activations = await Promise.all(
    possessions.map((phone) =>
      signFreshStatement(session.client, 'entitlement', 'Instruction', { deed: { _type: 'Activate', phone } }, key),
    ),
  );
  await write('LinkRights', { activations });
}

/** @returns {OwnFamily} as it was last loaded */
export function currentFamily() {
  return family ?? refuse('NotAllowed');
}

/**
 * @param {string} index from an address, which must not hold a name
 * @returns {OwnMember}
 * @throws NotFound
 */
export function memberAt(index) {
  return currentFamily().members[Number(index)] ?? refuse('NotFound');
}

/**
 * The key that this phone uses to spend an entitlement. Works offline.
 * @param {OwnRight} right
 * @returns {Promise<Key>}
 */
export function keyOfRight(right) {
  return keyOfCode(keptPhone()?.code ?? refuse('NotAllowed'), right.keyPurpose ?? refuse('NotAllowed'));
}

/**
 * Creates a signed statement for the contract with an entitlement's key, valid for five minutes.
 * @param {OwnRight} right
 * @param {string} name of the record
 * @param {object} fields
 * @returns {Promise<SignedStatement>}
 */
export async function signWithRight(right, name, fields) {
  return signFreshStatement(session.client, 'entitlement', name, fields, await keyOfRight(right));
}

/**
 * Relays one signed statement through the town.
 * @param {string} rightId
 * @param {{_type: string} & Record<string, unknown>} deed
 * @returns {Promise<void>}
 */
export async function relayDeed(rightId, deed) {
  const rights = currentFamily().members.flatMap((member) => member.rights);
  const right = rights.find(({ id }) => id === rightId) ?? refuse('NotFound');
  await write('RelayDeeds', { instructions: [await signWithRight(right, 'Instruction', { deed })] });
}

/**
 * @param {OwnRight} right
 * @returns {boolean} whether this phone can spend from it now
 */
export function isUsable(right) {
  return Boolean(right.card) && !right.blocked && !right.hasEnded && right.state === 'ACTIVE';
}

/**
 * @param {OwnRight} right
 * @returns {boolean}
 */
export function isForShops({ offer }) {
  return offer.form === 'BUDGET' || offer.form === 'USES';
}
