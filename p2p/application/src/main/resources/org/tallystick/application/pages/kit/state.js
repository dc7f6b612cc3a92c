// Application state shared by all screens, initialised by `startApplication`.

export const settings = {
  /** The id of the ledger. */
  chainId: '',
  /** Dates are those of the organisation, wherever the browser is. */
  timeZone: 'Europe/Amsterdam',
  /** A currency with two decimals, as in ISO 4217. */
  currency: 'EUR',
};

/**
 * The key for something that the browser stores. Ledgers that are served from the same origin do not share it.
 * @param {string} name
 * @returns {string}
 */
export function storageKey(name) {
  return `${settings.chainId} ${name}`;
}
