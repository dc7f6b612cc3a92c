// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { read } from '../kit/kit.js';
import { drawAgreement } from './agreement.js';
import { drawAmendment, drawNewAgreement, drawTransfer } from './generator.js';
import { drawAgreements } from './list.js';
import './sentences.js';
import { t } from './texts.js';

const list = { tab: t('list.title'), title: t('list.title'), count: () => read('CountProposals') };

/** @type {Screen} */
const agreement = { under: 'agreements', title: t('agreement.title'), draw: drawAgreement };

/** @type {Record<string, Screen>} */
export const contracts = {
  agreements: { ...list, draw: () => drawAgreements(true) },
  agreement,
  'new-agreement': { under: 'agreements', title: t('form.new'), draw: drawNewAgreement },
  'amend-agreement': { under: 'agreements', title: t('amend.title'), draw: drawAmendment },
  'transfer-agreement': { under: 'agreements', title: t('transfer.title'), draw: drawTransfer },
};

/** @type {Record<string, Screen>} */
export const supplier = { agreements: { ...list, draw: () => drawAgreements(false) }, agreement };
