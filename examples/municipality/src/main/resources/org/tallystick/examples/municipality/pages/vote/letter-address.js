// The URL in the QR code of a voter's letter. All data is in the fragment, which browsers do not send.

/**
 * @typedef {object} Letter
 * @property {string} [code] as it is printed
 * @property {string} [poll] its id
 * @property {string} [chainId] the ledger whose proofs count
 * @property {string[]} [recoveries] the ids of the recoveries of that ledger that count
 */

/**
 * @param {string} publicUrl of the town's gateway, such as `https://pas.example.org`
 * @param {{code: string, poll: string, chainId: string, recoveries?: readonly string[]}} letter
 */
export function letterAddress(publicUrl, { code, poll, chainId, recoveries = [] }) {
  const parameters = new URLSearchParams({ poll, chain: chainId, code });
  recoveries.forEach((recovery) => parameters.append('recovery', recovery));
  return `${publicUrl.replace(/\/+$/, '')}/app/vote.html#${parameters}`;
}

/**
 * @param {string} address or only its fragment; the host does not count, so another operator can take over
 * @returns {Letter} with what the address has
 */
export function readLetterAddress(address) {
  const parameters = new URLSearchParams(address.split('#')[1]);
  const [code, poll, chainId] = ['code', 'poll', 'chain'].map((name) => parameters.get(name) || undefined);
  return { code, poll, chainId, recoveries: parameters.getAll('recovery') };
}
