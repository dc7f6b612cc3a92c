// The carer's mobile UI. It records visits offline, even after the session has expired.
/** @import { Screen } from '../kit/router.js' */
import { Key } from '../../tallystick.js';
import { SECOND, connectWith, installForOfflineUse, isUnreachable, session } from '../kit/kit.js';
import { staffSignIn } from '../kit/sign-in.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { gate as gateOfStaff } from '../kit/staff.js';
import { knownFamilies, outbox } from './carer-phone.js';
import { drawFamilies, drawFamily, redrawFamilies } from './carer-screens.js';
import { t } from './texts.js';

const SEND_INTERVAL = 3 * SECOND;

export const narrow = true;

/** @returns {string} */
export function name() {
  return t('carer.name');
}

/**
 * Cached families remain available after session expiry, but not after signing out.
 * @returns {Promise<Screen | undefined>}
 */
export async function gate() {
  if (knownFamilies().length === 0 || (await staffSignIn())) {
    return gateOfStaff();
  }
  if (!session.client) {
    await connectWith(await Key.generate());
  }
  return undefined;
}

/** Flushes the outbox while this role is open. */
async function sendWaiting() {
  if (!navigator.onLine || !/^#\/carer\b/.test(location.hash) || !(await staffSignIn())) {
    return;
  }
  await gateOfStaff(); // picks up the key if the sign-in was renewed in another tab
  const before = JSON.stringify(outbox().entries());
  await outbox().sendWaiting();
  if (JSON.stringify(outbox().entries()) !== before) {
    await redrawFamilies();
  }
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('families.title'), title: t('families.title'), draw: drawFamilies },
  family: { under: '', title: t('visit.enter'), draw: drawFamily },
  staff: { tab: t('staff.title'), title: t('staff.title'), draw: () => staffList() },
};

setInterval(() => sendWaiting().catch((error) => isUnreachable(error) || console.error(error)), SEND_INTERVAL);
installForOfflineUse().catch(() => {
  // The outbox works without the offline cache as long as the page stays open.
});
