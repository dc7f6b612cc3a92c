// The relays from which these pages get their proofs and files.
import { Relays } from '../ballot/relays.js';
import { settings, storedTrust } from '../kit/kit.js';

/** @returns {string} the relay of the gateway that has served the page */
export function ownRelay() {
  return new URL('../relay', location.href).href;
}

/** The trust settings configured in the block explorer. */
export function presentTrust() {
  const { checkpoint, trust, acceptRecoveries = [] } = storedTrust(settings.chainId);
  return { checkpoint, trust, acceptRecoveries };
}

/** @returns {Promise<Relays>} */
export function findRelays() {
  return Relays.around(ownRelay(), { chainId: settings.chainId, ...presentTrust() });
}
