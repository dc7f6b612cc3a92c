// The public pages with the results of polls, and their verifier.
/** @import { Screen } from '../kit/router.js' */
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('results.title'), draw: () => [] } };
