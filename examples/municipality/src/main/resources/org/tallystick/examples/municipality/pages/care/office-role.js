// The office of a care organisation.
/** @import { Screen } from '../kit/router.js' */
import { oversightScreens } from '../kit/oversight.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { withWorkList } from '../kit/work-list.js';
import '../roles/order-texts.js';
import { drawCase } from './office-case.js';
import { drawCases } from './office-list.js';
import { drawNewCase, drawTakeOver } from './office-new.js';
import { t } from './texts.js';

export * from '../kit/staff.js';

/** @returns {string} */
export function name() {
  return t('office.name');
}

/** @type {Record<string, Screen>} */
export const screens = {
  '': withWorkList({ tab: t('cases.title'), title: t('cases.title'), draw: drawCases }),
  new: { under: '', title: t('new.title'), draw: drawNewCase },
  'take-over': { under: '', title: t('takeOver.title'), draw: drawTakeOver },
  case: { under: '', title: t('case.title'), draw: drawCase },
  ...oversightScreens,
  staff: { tab: t('staff.title'), title: t('staff.title'), draw: () => staffList() },
};
