// The screens that this feature contributes to a role, and the call descriptions shown to approvers.
/** @import { Screen } from '../kit/router.js' */
import { defineCallSentences } from '../kit/oversight.js';
import { drawOrganisation } from './organisation.js';
import { particularsFacts } from './particulars.js';
import { t } from './texts.js';

defineCallSentences({
  'agreement.PublishParticulars': ({ version, particulars }) => ({
    name: particulars.name,
    what: [t('call.publish', { version }), particularsFacts(particulars)],
  }),
  'agreement.SetYearBudget': ({ year, maximum }) => ({ name: String(year), what: t('call.budget', { year, maximum }) }),
});

/** @type {Record<string, Screen>} */
export const contracts = {
  organisation: { tab: t('own.tab'), title: t('own.title'), draw: drawOrganisation },
};
