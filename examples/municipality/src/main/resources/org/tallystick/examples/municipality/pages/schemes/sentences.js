// Describes the calls of a scheme's order to approvers and auditors.
import { formatDay, formatMoney } from '../kit/kit.js';
import { defineCallSentences } from '../kit/oversight.js';
import { describeOffer } from './rules.js';
import { t } from './texts.js';

defineCallSentences({
  'offers.Describe': ({ offer }) => ({ name: offer.title, what: describeOffer(offer) }),
  'entitlement.SetScheme': ({ terms }) => ({
    what: t('rules.terms', {
      firstDay: formatDay(terms.from),
      lastDay: formatDay(Date.parse(terms.until) - 1),
      budget: formatMoney(terms.budget),
      each: formatMoney(terms.each),
    }),
  }),
});
