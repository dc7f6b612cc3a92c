// The auditor's desk, at the auditor's own node.
/** @import { Screen } from '../kit/router.js' */
import { oversightScreens } from '../kit/oversight.js';
import { audit as letters } from '../letters/screens.js';
import { audit as payouts } from '../payouts/screens.js';
import { audit as requests } from '../requests/screens.js';
import '../roles/order-texts.js';

export * from '../kit/staff.js';

/** @type {Record<string, Screen>} */
export const screens = {
  ...letters,
  ...requests,
  ...payouts,
  '': oversightScreens.approvals,
  order: oversightScreens.order,
  journal: oversightScreens.journal,
};
