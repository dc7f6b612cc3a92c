// Formats family dossier fields for the before/after view, and grants for an order's step list.
import { schemeTitle } from '../common/town.js';
import { quantityText } from '../common/words.js';
import { defineFieldFormats, formatDay, short } from '../kit/kit.js';
import { defineCallSentences, defineOrderItems } from '../kit/oversight.js';
import { placeOptions } from './member.js';
import { t } from './texts.js';

defineCallSentences({
  'entitlement.Issue': async ({ scheme, amount }) =>
    t('call.issue', {
      amount: quantityText({ ...amount, units: Number(amount.units) }),
      scheme: await schemeTitle(scheme),
    }),
});

defineOrderItems({
  'families.grants': ({ title, count, cents }) => ({ name: title, what: t('item.grants', { count }), cents }),
  'families.reverses': ({ who, day, payee, cents }) => ({ name: who, what: t('item.reverses', { day, payee }), cents }),
});

defineFieldFormats({
  'Household.born': formatDay,
  'Household.self': (place) => placeOptions()[place],
  'Household.salt': short,
  'Household.letter': short,
  'ErasedGrants.marks': short,
});
