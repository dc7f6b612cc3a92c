// The officer's web UI. Tabs appear in the order listed here.
/** @import { Screen } from '../kit/router.js' */
import { office as applications } from '../applications/screens.js';
import { t } from '../common/texts.js';
import { office as families } from '../families/screens.js';
import { office as figures } from '../figures/screens.js';
import { oversightScreens } from '../kit/oversight.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { workListScreen } from '../kit/work-list.js';
import { office as letters } from '../letters/screens.js';
import { office as paper } from '../paper/screens.js';
import { office as payouts } from '../payouts/screens.js';
import { office as phones } from '../phones/screens.js';
import { office as requests } from '../requests/screens.js';
import { office as schemes } from '../schemes/screens.js';
import { office as shops } from '../shops/screens.js';
import { office as till } from '../till/screens.js';
import './order-texts.js';

export * from '../kit/staff.js';

export const mainTabs = ['', 'schemes', 'families'];

/** @type {Record<string, Screen>} */
export const screens = {
  '': workListScreen,
  ...schemes,
  ...applications,
  ...families,
  ...letters,
  ...phones,
  ...requests,
  ...shops,
  ...paper,
  ...till,
  ...payouts,
  ...figures,
  ...oversightScreens,
  staff: { tab: t('office.staff'), title: t('office.staff'), draw: () => staffList() },
};
