// The texts for the constants of the enums in Casework.java, in the order in which forms offer them.
import { t } from './texts.js';

/** @type {Record<string, string>} */
export const TRADES = {
  CLOTHES: t('trade.clothes'),
  TOYS: t('trade.toys'),
  BICYCLES: t('trade.bicycles'),
  SPORT: t('trade.sport'),
  CULTURE: t('trade.culture'),
  SCHOOL: t('trade.school'),
};

/** @type {Record<string, string>} */
export const EXPENSES = {
  TRIP: t('expense.trip'),
  SCHOOL_FUND: t('expense.schoolFund'),
  PRESCRIBED_CLOTHES: t('expense.prescribedClothes'),
  OTHER: t('expense.other'),
};

/** @type {Record<string, string>} */
export const ADVICE = {
  MEETS_RULES: t('advice.meetsRules'),
  PAID_AUTOMATICALLY: t('advice.paidAutomatically'),
  SPOT_CHECK: t('advice.spotCheck'),
  NOT_COVERED: t('advice.notCovered'),
  OUTSIDE_YEAR: t('advice.outsideYear'),
  SAME_PHOTO: t('advice.samePhoto'),
};
