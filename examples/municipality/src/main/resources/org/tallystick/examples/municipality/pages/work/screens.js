// The screens that this folder adds to a role.
/** @import { Screen } from '../kit/router.js' */

/** @type {Record<string, Screen>} */
export const contracts = {};

/** @type {Record<string, Screen>} */
export const supplier = {};
