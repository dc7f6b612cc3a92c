// Restricts a role to staff. Its module has the line `export * from '../kit/staff.js'`, and its own screens.
import { session } from '../../parts.js';
import { connectWith } from './operations.js';
import { signInCard, staffSignIn } from './sign-in.js';
import { t } from './texts.js';

/** @import { Role, Screen } from './router.js' */

/** @returns {Screen} */
function signInScreen() {
  return { title: t('frame.forStaff'), draw: signInCard };
}

/**
 * Connects with the key of the signed-in person, and asks a visitor to sign in. The server decides what they may do.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  const staff = await staffSignIn();
  if (!staff) {
    return signInScreen();
  }
  if (session.client?.account !== staff.key.account) {
    await connectWith(staff.key);
  }
  return undefined;
}

/**
 * For the `roles` of app.js: a large role for staff, whose modules are not loaded just to ask a visitor to sign in.
 * @param {string} name shown under the application's name
 * @param {() => Promise<Role>} load of a role without `start`
 * @returns {() => Promise<Role>}
 */
export function afterSignIn(name, load) {
  const ofVisitor = { screens: {}, gate: async () => signInScreen() };
  return async () => ({ ...((await staffSignIn()) ? await load() : ofVisitor), name: () => name });
}
