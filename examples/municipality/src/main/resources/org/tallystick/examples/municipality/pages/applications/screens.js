// The screens that this feature contributes to the officer's role.
/** @import { Screen } from '../kit/router.js' */
import { drawApplications, drawPaperApplication } from './list.js';
import { drawApplication } from './review.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const office = {
  applications: { tab: t('list.title'), title: t('list.title'), draw: drawApplications },
  application: { under: 'applications', title: t('review.title'), draw: drawApplication },
  'paper-application': { under: 'applications', title: t('paper.title'), draw: drawPaperApplication },
};
