// The staff's desk.
import { defineFieldFormats, formatMoney } from '../kit/kit.js';
import { oversightScreens } from '../kit/oversight.js';
import { t } from '../texts.js';
import { drawLetters } from './letters.js';
import { drawMember, drawMembers } from './members.js';
import { drawUse } from './use.js';

export * from '../kit/staff.js';

defineFieldFormats({ fee: formatMoney });

export const name = () => t('desk');

export const screens = {
  '': { tab: t('members'), title: t('members'), draw: drawMembers },
  member: { under: '', title: t('dossier.Borrower'), draw: drawMember },
  letters: { tab: t('letters'), title: t('letters'), draw: drawLetters },
  use: { tab: t('use'), title: t('use'), draw: drawUse },
  ...oversightScreens,
};
