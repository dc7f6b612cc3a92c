// The auditor's desk, at the auditor's own node.
/** @import { Screen } from '../kit/router.js' */
import { oversightScreens } from '../kit/oversight.js';
import '../roles/order-texts.js';

export * from '../kit/staff.js';

/** @type {Record<string, Screen>} */
export const screens = { '': oversightScreens.approvals, order: oversightScreens.order, journal: oversightScreens.journal };
