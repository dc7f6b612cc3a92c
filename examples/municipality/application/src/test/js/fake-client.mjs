// A fake client with a real key and stubbed operations.
import { Key, LedgerError, hashOfSteps } from '#gateway/tallystick.js';

/** @import { Client, Step } from '#gateway/tallystick.js' */

/** The server's clock is far from that of the test, as a phone's can be. */
export const SERVER_TIME = '2040-01-01T00:00:00.000Z';

/** @param {Record<string, string>} types by the names of the fields */
function statement(types) {
  const all = { ...types, number: 'long', validUntil: 'instant' };
  return Object.entries(all).map(([name, type]) => (type === 'text' ? { name, type, max: 64 } : { name, type }));
}

export const TYPES = {
  Intent: statement({ organisation: 'text', operation: 'text', request: 'hash' }),
  Office: [{ name: 'scope', type: 'text', max: 64 }],
  PrepareOrder: statement({ office: 'Office', kind: 'text', hash: 'hash', steps: 'int', expiresAt: 'instant' }),
  ApproveOrder: statement({ office: 'Office', order: 'hash', hash: 'hash' }),
};

/**
 * @param {string} reason
 * @param {number} [status]
 * @param {Record<string, unknown>} [values]
 * @returns {never}
 */
export function fail(reason, status, values) {
  throw new LedgerError(reason, reason, { status, values });
}

/**
 * @param {Record<string, (fields: any) => unknown>} operations
 * @returns {Promise<Client & {sent: {operation: string, fields: any}[]}>} `sent` leaves out `AboutKit`
 */
export async function fakeClient(operations) {
  const key = await Key.generate();
  /** @type {{operation: string, fields: any}[]} */
  const sent = [];
  /** @type {any} */
  const client = {
    sent,
    chainId: '01'.repeat(32),
    keys: [key],
    account: key.account,
    schema: async (/** @type {string} */ contract) => ({ contract, types: TYPES }),
    readOrder: async (/** @type {Step[]} */ steps) => ({ hash: await hashOfSteps(steps), steps }),
    app: async (/** @type {string} */ operation, /** @type {object} */ fields) => {
      if (operation === 'AboutKit') {
        return operations.AboutKit?.(fields) ?? { organisation: 'Assen', responsible: 'Assen', now: SERVER_TIME };
      }
      sent.push({ operation, fields });
      return operations[operation](fields);
    },
  };
  return client;
}
