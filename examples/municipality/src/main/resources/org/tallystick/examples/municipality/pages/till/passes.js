// Creates and verifies the signed statements that authorise payments by phone, card or coupon.
/** @import { Client, Key } from '../../tallystick.js' */
/** @import { Booking, Pass, SignedPass } from './types.js' */
import { signStatement, verifyStatement } from '../../tallystick.js';
import { MINUTE, session, write } from '../kit/kit.js';
import { aboutKit } from '../kit/requests.js';

/** How long a shop has to submit an exact-amount pass. */
const SHORT_LIFETIME = 10 * MINUTE;

/** Numbers stay below 10^15, so JavaScript represents them exactly. */
const NUMBER_BITS = 49;

/** @returns {number} */
export function randomNumber() {
  const [random] = crypto.getRandomValues(new BigUint64Array(1));
  return Number(BigInt.asUintN(NUMBER_BITS, random));
}

/** @returns {Promise<string>} the end of an exact pass that is signed now, by the server's clock */
export async function shortlyFromNow() {
  const { clockOffset } = await aboutKit(session.client);
  return new Date(Date.now() + clockOffset + SHORT_LIFETIME).toISOString();
}

/**
 * @param {Key} key
 * @param {string} name
 * @param {object} fields
 * @returns {Promise<any>}
 */
async function sign(key, name, fields) {
  const { client } = session;
  return signStatement(client.chainId, await client.schema('entitlement'), name, fields, [key]);
}

/**
 * Needs no connection.
 * @param {Key} key
 * @param {Omit<Pass, 'product'>} terms
 * @returns {Promise<SignedPass>}
 */
export function signPass(key, terms) {
  return sign(key, 'Pass', { ...terms, product: { name: '' } });
}

/**
 * Verifies the signature of a pass. Works offline.
 * @param {SignedPass} pass
 * @returns {Promise<boolean>}
 */
export async function verifyPass(pass) {
  const { client } = session;
  return verifyStatement(client.chainId, await client.schema('entitlement'), 'Pass', pass);
}

/**
 * Consumes the number of a phone's pass on the ledger, so that no shop can redeem the pass.
 * @param {Key} key
 * @param {number} number
 * @param {Client} [client] that of the page by default
 * @returns {Promise<Booking | null>} the booking if a shop was first
 */
export async function voidPass(key, number, client) {
  const instruction = { deed: { _type: 'Decline' }, number, validUntil: await shortlyFromNow() };
  return write('VoidPass', { decline: await sign(key, 'Instruction', instruction) }, { client });
}
