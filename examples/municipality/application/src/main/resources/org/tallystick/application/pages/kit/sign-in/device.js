// The persistent device key of each staff member in this browser. It certifies each session key, and colleagues confirm
// it once.
import { ensure } from '../errors.js';
import { keptKey, ownKey } from '../keys.js';
import { aboutKit, sendWrite, signFreshStatement } from '../requests.js';

/** @import { Client } from '../../../tallystick.js' */

/** 64 bits, so that an attacker cannot find another key with the same code. */
const CODE_LENGTH = 16;

/**
 * The device fingerprint to show to a colleague: the start of its account id, in groups of four.
 * @param {string} device
 * @returns {string}
 */
export function codeOf(device) {
  return device
    .slice(0, CODE_LENGTH)
    .toUpperCase()
    .replace(/(.{4})(?=.)/g, '$1-');
}

/**
 * @param {string} typed
 * @param {string[]} devices
 * @returns {string} the one with that code
 * @throws WrongDeviceCode
 */
export function deviceWithCode(typed, devices) {
  const start = typed.toLowerCase().replace(/[\s-]/g, '').replaceAll('o', '0');
  const device = devices.find((candidate) => candidate.slice(0, CODE_LENGTH) === start);
  ensure(device, 'WrongDeviceCode');
  return device;
}

/**
 * @param {string} person
 * @returns {Promise<string | undefined>} the account of the person's device in this browser
 */
export async function ownDevice(person) {
  return (await keptKey(`device ${person}`))?.account;
}

/**
 * Certifies a session key with the device key, which is generated on first use.
 * @param {Client} client with the key of the sign-in
 * @param {string} person
 */
export async function vouch(client, person) {
  const fields = { scope: (await aboutKit(client)).organisation, account: client.account };
  const signed = await signFreshStatement(client, 'approvals', 'VouchFor', fields, await ownKey(`device ${person}`));
  await sendWrite(client, 'SubmitVouching', { signed });
}

/**
 * Signs as one of the two persons who confirm a device.
 * @param {Client} client
 * @param {string} device
 */
export async function confirmDevice(client, device) {
  const fields = { scope: (await aboutKit(client)).organisation, device };
  const signed = await signFreshStatement(client, 'approvals', 'ConfirmDevice', fields);
  await sendWrite(client, 'SubmitConfirmation', { signed });
}
