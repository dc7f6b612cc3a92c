// The web UI in which officers issue certificates.
/** @import { Screen } from '../kit/router.js' */
import { desk as certificates } from '../certificates/screens.js';
import { t } from '../common/texts.js';
import { oversightScreens } from '../kit/oversight.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { withWorkList } from '../kit/work-list.js';
import './order-texts.js';

export * from '../kit/staff.js';

export const mainTabs = ['', 'issued', 'kinds'];

/** @type {Record<string, Screen>} */
export const screens = {
  ...certificates,
  '': withWorkList(certificates['']),
  ...oversightScreens,
  staff: { tab: t('office.staff'), title: t('office.staff'), draw: () => staffList() },
};
