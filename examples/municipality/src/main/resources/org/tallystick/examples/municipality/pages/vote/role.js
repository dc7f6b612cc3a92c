// The page on which a resident votes.
/** @import { Screen } from '../kit/router.js' */
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('vote.title'), draw: () => [] } };
