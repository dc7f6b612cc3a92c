// Per-tab state during the redirect to the identity provider. Other tabs and sites cannot set it.

/**
 * @typedef {object} Journey
 * @property {string} back the URL fragment of the application page to return to
 * @property {boolean} [isWished] the person has pressed the button, and the tab has not yet left for the provider
 * @property {boolean} [isRenewal] the tab was opened for a renewal, and closes after it
 * @property {string} [state] the state parameter of the pending sign-in attempt
 */

export const SIGN_IN_PAGE = new URL('../sign-in.html', import.meta.url);

const JOURNEY = `journey ${SIGN_IN_PAGE.pathname}`;

/** @returns {Journey} */
export function journey() {
  return JSON.parse(sessionStorage.getItem(JOURNEY) ?? '{"back": ""}');
}

/** @param {Partial<Journey>} changes */
export function updateJourney(changes) {
  sessionStorage.setItem(JOURNEY, JSON.stringify({ ...journey(), ...changes }));
}

/** @param {string} back the fragment of the address to come back to */
export function wishToSignIn(back) {
  updateJourney({ back, isWished: true, isRenewal: false });
}

/** The application URL to return to. */
export function backAddress() {
  const address = new URL('..', SIGN_IN_PAGE);
  address.hash = journey().back;
  return address;
}

/**
 * Extracts the provider's response from a URL's query or fragment.
 * @param {URL} address
 * @returns {{state: string, callback: {code?: string, error?: string, issuer?: string}} | undefined}
 */
export function responseIn(address) {
  const places = [address.searchParams, new URLSearchParams(address.hash.slice(1))];
  const response = places.find((parameters) => parameters.has('code') || parameters.has('error'));
  if (!response) {
    return undefined;
  }
  const [state = '', code, error, issuer] = ['state', 'code', 'error', 'iss'].map(
    (name) => response.get(name) ?? undefined,
  );
  return { state, callback: { code, error, issuer } };
}
