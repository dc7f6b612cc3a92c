// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { town } from '../common/town.js';
import { drawBills } from './bills.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const contracts = {
  'care-bills': {
    get tab() {
      return town.subjects.includes('CARE') ? t('bill.title') : undefined;
    },
    title: t('bill.title'),
    draw: drawBills,
  },
};
