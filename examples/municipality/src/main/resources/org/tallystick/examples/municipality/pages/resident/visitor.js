// Who is using the residents' pages: a parent with credit, a signed-in resident, or one person who is both.
/** @import { Client } from '../../tallystick.js' */
import { keepToSignedIn, keptPhone, loadFamily } from '../holder/phone.js';
import { isUnreachable, quickly } from '../kit/kit.js';
import { residentClient } from '../kit/resident.js';

/** @type {{hasFamily: boolean, client?: Client}} as of the last `identify`; the client is that of the sign-in */
export const visitor = { hasFamily: false };

/**
 * A phone with credit must be able to pay offline, so it does not wait long to learn of a sign-in.
 * @returns {Promise<void>}
 */
export async function identify() {
  const signedIn = keptPhone() ? unlessOffline(quickly(residentClient())) : residentClient();
  const [loaded, client] = await Promise.all([loadFamily(), signedIn]);
  const family = client ? await keepToSignedIn(client) : loaded;
  Object.assign(visitor, { hasFamily: family !== null, client });
}

/**
 * @template Result
 * @param {Promise<Result>} request
 * @returns {Promise<Result | undefined>} undefined if the town cannot be reached
 */
export function unlessOffline(request) {
  return request.catch((error) => (isUnreachable(error) ? undefined : Promise.reject(error)));
}
