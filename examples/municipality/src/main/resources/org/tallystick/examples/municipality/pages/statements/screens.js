// The screens that this feature contributes to a role. They are the same for staff and external suppliers.
/** @import { Screen } from '../kit/router.js' */
import { drawCredit } from './credit.js';
import { drawStatements } from './list.js';
import { drawNewStatement } from './new-statement.js';
import { drawPeriod } from './period.js';
import { read } from '../kit/kit.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const contracts = {
  statements: { tab: t('list.tab'), title: t('list.title'), draw: drawStatements, count: () => read('CountWork') },
  period: { under: 'statements', title: t('period.title'), draw: drawPeriod },
  'new-statement': { under: 'statements', title: t('new.title'), draw: drawNewStatement },
  credit: { under: 'statements', title: t('credit.title'), draw: drawCredit },
};

/** @type {Record<string, Screen>} */
export const supplier = contracts;
