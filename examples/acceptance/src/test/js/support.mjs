// What the scripts of this folder share. Each runs in a folder that also holds the client, against the contract `grants`.
import assert from 'node:assert/strict';

/** @import { Client } from './tallystick.js' */

/**
 * A setting from the Java test that has started the script.
 * @param {string} name of an environment variable
 */
export function setting(name) {
  const value = process.env[name];
  assert.ok(value, `${name} is not set`);
  return value;
}

/**
 * The fields of the call Give.
 * @param {number} order
 * @param {string} to
 * @param {string} [note]
 */
export function grant(order, to, note = '') {
  return { order, to, amount: 5, purpose: 'SPORT', note, ages: [4] };
}

/**
 * Makes a grant to the client's own account.
 * @param {Client} client
 * @param {number} order
 * @param {string} [note]
 */
export function give(client, order, note) {
  return client.call('grants', 'Give', grant(order, client.account, note));
}
