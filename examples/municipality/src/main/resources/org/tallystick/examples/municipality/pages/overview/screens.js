// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawOverview } from './overview.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const contracts = { '': { tab: t('overview.title'), title: t('overview.title'), draw: drawOverview } };

/** @type {Record<string, Screen>} */
export const supplier = contracts;
