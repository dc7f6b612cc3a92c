// Formats family dossier fields for the before/after view, and grants for an order's step list.
import { quantityText } from '../common/words.js';
import { defineFieldFormats, formatDay, short } from '../kit/kit.js';
import { defineCallSentences } from '../kit/oversight.js';
import { placeOptions } from './member.js';
import { t } from './texts.js';

defineCallSentences({
  'entitlement.Issue': ({ scheme, amount }) =>
    t('call.issue', { amount: quantityText({ ...amount, units: Number(amount.units) }), scheme: scheme.name }),
});

defineFieldFormats({
  'Household.born': formatDay,
  'Household.self': (place) => placeOptions()[place],
  'Household.salt': short,
  'Household.letter': short,
  'ErasedGrants.marks': short,
});
