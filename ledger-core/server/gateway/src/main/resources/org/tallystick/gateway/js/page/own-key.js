// Connects to the gateway with this browser's key.
import { Key, connect } from '../../tallystick.js';
import { PAYMENT } from './fee-dialog.js';
import { GATEWAY, OWN_KEY, checkSameLedger, expectedLedger, session, storedTrust } from './session.js';

/**
 * A hidden ledger does not reveal its id, which access tokens need.
 * @param {Key} [key]
 */
function connectWith(key) {
  const options = { key, takesGatewayTime: true, payment: PAYMENT };
  return connect(GATEWAY, options).catch((error) => {
    const chainId = expectedLedger();
    return error.reason === 'CHAIN_ID_NEEDED' && chainId
      ? connect(GATEWAY, { ...options, chainId })
      : Promise.reject(error);
  });
}

/**
 * Replaces the session's client. The gateway must serve the ledger that was first seen at this address.
 * @param {Key} [key]
 */
export async function openClient(key) {
  const client = await connectWith(key);
  client.trust = storedTrust(client.chainId);
  checkSameLedger(client.chainId);
  session.client = client;
  return client;
}

/** Signs in without leaving the screen. Generates a non-extractable key, unless another tab has stored one. */
export async function signInWithNewKey() {
  let key = await Key.load(OWN_KEY);
  if (!key) {
    key = await Key.generate();
    await key.save(OWN_KEY);
  }
  await openClient(key);
  session.key = key;
}
