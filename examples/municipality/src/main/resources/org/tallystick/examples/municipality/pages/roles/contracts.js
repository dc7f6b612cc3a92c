// The web UI for budget holders, managers and team leads. Tabs appear in the order listed here.
/** @import { Screen } from '../kit/router.js' */
import { contracts as agreements } from '../agreements/screens.js';
import { contracts as books } from '../books/screens.js';
import { contracts as care } from '../care/screens.js';
import { t } from '../common/texts.js';
import { contracts as invoices } from '../invoices/screens.js';
import { oversightScreens } from '../kit/oversight.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { contracts as overview } from '../overview/screens.js';
import { contracts as parties } from '../parties/screens.js';
import { contracts as suppliers } from '../suppliers/screens.js';
import { contracts as work } from '../statements/screens.js';
import './order-texts.js';

export * from '../kit/staff.js';

export const mainTabs = ['', 'agreements', 'statements', 'invoices', 'payments'];

/** @type {Record<string, Screen>} */
export const screens = {
  ...overview,
  ...agreements,
  ...work,
  ...invoices,
  ...books,
  ...suppliers,
  ...parties,
  ...care,
  ...oversightScreens,
  staff: { tab: t('office.staff'), title: t('office.staff'), draw: () => staffList() },
};
