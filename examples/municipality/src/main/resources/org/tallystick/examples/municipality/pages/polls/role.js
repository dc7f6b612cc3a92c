// The officers' UI for organising polls.
/** @import { Screen } from '../kit/router.js' */
import { t as common } from '../common/texts.js';
import { card } from '../kit/kit.js';
import { oversightScreens } from '../kit/oversight.js';
import { staffList } from '../kit/sign-in/staff-screen.js';
import { withWorkList } from '../kit/work-list.js';
import '../roles/order-texts.js';
import { promises, promisesTitle } from '../vote/promises.js';
import { drawEditor } from './editor.js';
import { drawLetters } from './letters.js';
import { drawList } from './list.js';
import { drawPoll } from './poll.js';
import { drawSample } from './sample.js';
import { t } from './texts.js';
import { drawVoters } from './voters.js';

export * from '../kit/staff.js';

/** @type {Record<string, Screen>} */
export const screens = {
  '': withWorkList({ tab: t('list.title'), title: t('list.title'), draw: drawList }),
  draft: { under: '', title: t('editor.title'), draw: drawEditor },
  poll: { under: '', title: t('poll.title'), draw: drawPoll },
  sample: { under: '', title: t('sample.title'), draw: drawSample },
  voters: { under: '', title: t('voters.title'), draw: drawVoters },
  letters: { under: '', title: t('letters.title'), draw: drawLetters },
  promises: { tab: t('promises.tab'), title: t('promises.tab'), draw: () => card(promisesTitle(), promises()) },
  ...oversightScreens,
  staff: { tab: common('office.staff'), title: common('office.staff'), draw: () => staffList() },
};
