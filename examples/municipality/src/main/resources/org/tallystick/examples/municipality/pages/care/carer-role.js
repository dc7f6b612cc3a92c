// A carer's phone. It opens and takes visits without connection, and also after the sign-in has ended.
/** @import { Screen } from '../kit/router.js' */
import { Key } from '../../tallystick.js';
import { SECOND, connectWith, installForOfflineUse, redraw, refresh, session } from '../kit/kit.js';
import { staffSignIn } from '../kit/sign-in.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { gate as gateOfStaff } from '../kit/staff.js';
import { isSignedIn, knownFamilies, outbox } from './carer-phone.js';
import { drawFamilies, drawFamily } from './carer-screens.js';
import { t } from './texts.js';

const SEND_INTERVAL = 3 * SECOND;

export const narrow = true;

/** @returns {string} */
export function name() {
  return t('carer.name');
}

/**
 * A carer whose sign-in has ended still gets the families that the phone knows; one who has signed out does not.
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

/** Draws the screen again when the outbox has changed, unless the carer is typing a visit. */
async function sendWaiting() {
  if (!navigator.onLine || !(await isSignedIn())) {
    return;
  }
  const before = JSON.stringify(outbox().entries());
  await outbox().sendWaiting();
  if (JSON.stringify(outbox().entries()) !== before) {
    await (/^#\/carer\/?$/.test(location.hash) ? redraw() : refresh());
  }
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': { tab: t('families.title'), title: t('families.title'), draw: drawFamilies },
  family: { under: '', title: t('visit.enter'), draw: drawFamily },
  staff: { tab: t('staff.title'), title: t('staff.title'), draw: () => staffList() },
};

setInterval(sendWaiting, SEND_INTERVAL);
addEventListener('online', sendWaiting);
installForOfflineUse().catch(() => {
  // The outbox works without the copies, as long as the page stays open.
});
