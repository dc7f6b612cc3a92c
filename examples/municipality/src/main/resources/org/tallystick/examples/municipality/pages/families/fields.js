// How the fields of a family's dossier are shown in before and after.
import { defineFieldFormats, formatDay, short } from '../kit/kit.js';
import { placeOptions } from './member.js';

defineFieldFormats({
  'Household.born': formatDay,
  'Household.self': (place) => placeOptions()[place],
  'Household.salt': short,
  'Household.letter': short,
  'ErasedGrants.marks': short,
});
