// Describes the calls of a scheme's order to approvers and auditors.
import { schemeTitle } from '../common/town.js';
import { formatDay, formatMoney } from '../kit/kit.js';
import { defineCallSentences } from '../kit/oversight.js';
import { describeOffer } from './rules.js';
import { t } from './texts.js';

defineCallSentences({
  'offers.Describe': ({ offer }) => `${offer.title}: ${describeOffer(offer)}`,
  'entitlement.SetScheme': async ({ scheme, terms }) =>
    t('rules.terms', {
      name: await schemeTitle(scheme),
      firstDay: formatDay(terms.from),
      lastDay: formatDay(Date.parse(terms.until) - 1),
      budget: formatMoney(terms.budget),
      each: formatMoney(terms.each),
    }),
});
