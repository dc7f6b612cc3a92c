// The officers' side of polls: drafts, the list of voters, letters and the end of that list.
/** @import { Screen } from '../kit/router.js' */
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('polls.title'), draw: () => [] } };
