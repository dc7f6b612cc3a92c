// A resident's pages. There is no `start` hook: only requesting and fetching a certificate connect with the resident's
// key.
/** @import { Screen } from '../kit/router.js' */
import { drawAsk, drawMine } from './mine.js';
import { drawShow } from './show.js';
import { t } from './texts.js';

export { bar } from '../common/resident-bar.js';

export const narrow = true;

/** @type {Record<string, Screen>} */
export const screens = {
  '': { title: t('mine.title'), draw: drawMine },
  ask: { title: t('ask.title'), draw: drawAsk },
  show: { title: t('show.title'), draw: drawShow },
};
