// What makes a role one for staff. Its module has the line `export * from '../kit/staff.js'`, and its own screens.
import { session } from '../../parts.js';
import { connectWith } from './operations.js';
import { signInCard, staffSignIn } from './sign-in.js';
import { t } from './texts.js';

/**
 * Connects with the key of the signed-in person, and asks a visitor to sign in. The server decides what they may do.
 * @returns {Promise<import('./router.js').Screen | undefined>}
 */
export async function gate() {
  const staff = await staffSignIn();
  if (!staff) {
    return { title: t('frame.forStaff'), draw: signInCard };
  }
  if (session.client?.account !== staff.key.account) {
    await connectWith(staff.key);
  }
  return undefined;
}
