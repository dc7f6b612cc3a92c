// Cancels the code of a voter whose letter is lost or stolen, or who has died. A colleague must approve it.
/** @import { Child } from '../../parts.js' */
/** @import { Progress, Voter } from './types.js' */
import { card, disclosure, el, form, read, saveAndRedraw, selectField } from '../kit/kit.js';
import { backToPoll, voterSearch } from './parts.js';
import { t } from './texts.js';

const GROUNDS = /** @type {const} */ (['LOST', 'STOLEN', 'MISDELIVERED', 'DIED']);

/**
 * @param {string} poll
 * @param {Voter} voter
 */
function cancellation(poll, { number, name }) {
  const grounds = Object.fromEntries(GROUNDS.map((ground) => [ground, t(`ground.${ground}`)]));
  /** @param {Record<string, string>} values */
  const run = ({ ground }) => saveAndRedraw('CancelVotingCode', { poll, voter: number, ground });
  return disclosure(
    t('cancel.open', { name }),
    form(selectField(t('cancel.ground'), 'ground', grounds), { label: t('cancel.run'), run }),
  );
}

/**
 * @param {Record<string, string>} parameters `id` of the poll
 * @returns {Promise<Child>}
 */
export async function drawLetters({ id }) {
  /** @type {Progress} */
  const { terms, head } = await read('FollowPoll', { poll: id });
  return [
    backToPoll(id, terms.name),
    card(
      null,
      el('p', t('cancel.lead')),
      el('p', t('cancel.count', { used: head.interventions.approved, max: terms.credentials.spares })),
      voterSearch(id, (voter) => cancellation(id, voter)),
    ),
  ];
}
