// How the fields of a family's dossier are shown in before and after, and a grant among the steps of an order.
import { quantityText } from '../common/words.js';
import { defineFieldFormats, formatDay, short } from '../kit/kit.js';
import { defineCallSentences } from '../kit/oversight.js';
import { placeOptions } from './member.js';
import { t } from './texts.js';

defineCallSentences({
  'entitlement.Issue': ({ scheme, right, amount }) => [
    t('call.issue', { amount: quantityText({ ...amount, units: Number(amount.units) }), scheme: scheme.name }),
    ' ',
    short(right),
  ],
});

defineFieldFormats({
  'Household.born': formatDay,
  'Household.self': (place) => placeOptions()[place],
  'Household.salt': short,
  'Household.letter': short,
  'ErasedGrants.marks': short,
});
