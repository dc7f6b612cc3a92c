// Finds out what a visitor lacks to send a transaction. Does not use the DOM.

/** @import { Client } from '../../tallystick.js' */

/**
 * `admission` on a permissioned ledger, `balance` on one with fees.
 * @typedef {'admission' | 'balance'} Requirement
 */

/**
 * @param {Client} client with the visitor's key, if there is one
 * @returns {Promise<Requirement | null>} null if the visitor may write, with a new key if necessary
 */
export async function missingRequirement(client) {
  const { account, genesis } = client;
  if (genesis.contracts.some(({ name }) => name === 'members')) {
    const organisation = account && (await client.get(`/v1/accounts/${account}`)).organisation;
    return account && organisation != null ? null : 'admission'; // the genesis' accounts have the organisation ""
  }
  if (genesis.economy) {
    return account && (await feeBalance(client)) > 0n ? null : 'balance';
  }
  return null;
}

/** @param {Client} client */
async function feeBalance(client) {
  const { asset } = await client.query('fees', 'CurrentTariff');
  return BigInt(await client.query('token', 'BalanceOf', { asset, account: client.account }));
}
