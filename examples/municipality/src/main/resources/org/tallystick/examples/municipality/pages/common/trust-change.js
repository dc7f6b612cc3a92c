// Invalidates verification results when the user changes the trust settings in the block explorer in another tab.
import { toHex } from '../../tallystick.js';
import { redraw, settings, storedTrust } from '../kit/kit.js';

function describeTrust() {
  const { checkpoint, trust, acceptRecoveries, authorities } = storedTrust(settings.chainId);
  return JSON.stringify([checkpoint && toHex(checkpoint), trust, acceptRecoveries, authorities]);
}

/**
 * Re-renders the current screen when the checkpoint, the accepted recoveries or the authorities change. Call this
 * before the screen reads them.
 * @param {AbortSignal} signal aborts when the reader leaves the screen
 * @param {() => unknown} [drawAgain]
 */
export function redrawWhenTrustChanges(signal, drawAgain = redraw) {
  const drawnWith = describeTrust();
  const compare = () => describeTrust() === drawnWith || drawAgain();
  addEventListener('storage', compare, { signal });
  addEventListener('pageshow', compare, { signal }); // pages in the back/forward cache receive no change events
}
