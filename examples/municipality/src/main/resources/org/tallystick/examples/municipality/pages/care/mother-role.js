/** @import { Screen } from '../kit/router.js' */

/** @type {Record<string, Screen>} */
export const screens = {};
