// The pages of an outside supplier.
/** @import { Screen } from '../kit/router.js' */
import { supplier as agreements } from '../agreements/screens.js';
import { supplier as invoices } from '../invoices/screens.js';
import { supplier as overview } from '../overview/screens.js';
import { supplier as work } from '../work/screens.js';

/** @type {Record<string, Screen>} */
export const screens = { ...overview, ...agreements, ...work, ...invoices };
