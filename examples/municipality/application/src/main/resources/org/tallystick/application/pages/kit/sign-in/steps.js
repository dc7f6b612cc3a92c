// The sign-in and sign-out logic, without the UI.
import { SIGN_IN_KEY, shareSignIn, sharedSignIn } from '../../../parts.js';
import { Key } from '../../../tallystick.js';
import { ensure } from '../errors.js';
import { clientFor, read, write } from '../operations.js';
import { vouch } from './device.js';
import { SIGN_IN_PAGE, journey, updateJourney } from './tab.js';

/** @import { Problem } from '../errors.js' */

const BUSY_REASONS = ['BUSY', 'ProviderBusy'];
const BUSY_TRIES = 10;
const BUSY_BACKOFF_MILLIS = 1_000;

/**
 * Retries a request while the application is at its limit of concurrent requests to the provider.
 * @template Answer
 * @param {() => Promise<Answer>} request
 * @returns {Promise<Answer>}
 */
export async function withRetries(request) {
  for (let tries = 1; ; tries++) {
    try {
      return await request();
    } catch (error) {
      if (!BUSY_REASONS.includes(/** @type {Problem} */ (error).reason ?? '') || tries === BUSY_TRIES) {
        throw error;
      }
    }
    await new Promise((resolve) => setTimeout(resolve, BUSY_BACKOFF_MILLIS));
  }
}

/** The key is kept until the user signs out, so that open tabs keep working after a renewal. It cannot be exported. */
function ownKey() {
  return navigator.locks.request(SIGN_IN_KEY, async () => {
    const kept = await Key.load(SIGN_IN_KEY);
    if (kept) {
      return kept;
    }
    const key = await Key.generate();
    await key.save(SIGN_IN_KEY);
    return key;
  });
}

/**
 * Redirects this tab to the provider.
 * @param {boolean} anew whether the provider must ask again who the person is
 */
export async function leaveForProvider(anew) {
  const client = await clientFor(await ownKey());
  const { address, state } = await withRetries(() => read('BeginSignIn', { anew }, client));
  updateJourney({ state, isWished: false });
  location.replace(address);
}

/**
 * Has the application verify the provider's response, and notifies all tabs.
 * @param {{state: string, callback: object}} response
 * @throws SignInExpired for an answer that this tab does not wait for
 */
export async function finishSignIn(response) {
  const key = await Key.load(SIGN_IN_KEY);
  ensure(key && response.state === journey().state, 'SignInExpired');
  updateJourney({ state: undefined });
  const client = await clientFor(key);
  const { staff, roles, now, until, demo, signOut } = await withRetries(() =>
    write('FinishSignIn', response, { client }),
  );
  const endsAt = Date.now() + Date.parse(until) - Date.parse(now);
  if (!demo) {
    await vouch(client, staff.person); // demo users are already certified by a demo device
  }
  shareSignIn({ ...staff, account: key.account, roles, until, endsAt, demo, signOut, page: SIGN_IN_PAGE.href });
}

/**
 * Signs in as a demo user without the provider's page.
 * @param {string} name
 */
export async function signInAsDemoUser(name) {
  const { state } = await read('BeginSignIn', { anew: false }, await clientFor(await ownKey()));
  updateJourney({ state });
  await finishSignIn({ state, callback: { code: name } });
}

/** Signs out all tabs, and deletes the key. */
export async function forgetSignIn() {
  await Key.forget(SIGN_IN_KEY);
  shareSignIn(undefined);
}

/**
 * Deletes the key first, so that it is gone even if a later step fails, and then requests revocation of its roles.
 * @returns {Promise<{isRevoked: boolean, atProvider?: string}>} with the address that ends the provider's session
 */
export async function signOut() {
  const atProvider = sharedSignIn()?.signOut;
  const key = await Key.load(SIGN_IN_KEY);
  await forgetSignIn();
  try {
    if (key) {
      await write('SignOut', {}, { client: await clientFor(key) });
    }
    return { isRevoked: true, atProvider };
  } catch (error) {
    const hasNoRoles = /** @type {Problem} */ (error).reason === 'NotAllowed';
    return { isRevoked: hasNoRoles, atProvider };
  }
}
