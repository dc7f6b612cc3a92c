// Shows what a call may cost before the user signs it.
import { el } from './elements.js';
import { number } from './formats.js';
import { phrase, t } from './texts.js';

/** @import { Payment } from '../../tallystick.js' */

/** The maximum amount. The user confirms each offer, so no further limit is needed. */
const NO_LIMIT = 2n ** 63n - 1n;

/**
 * @param {{max: bigint, symbol: string}} offer
 * @returns {Promise<boolean>} whether the reader agrees
 */
function confirm({ max, symbol }) {
  const choose = (/** @type {string} */ choice) => ({ onclick: () => dialog.close(choice) });
  /** @type {HTMLDialogElement} */
  const dialog = el(
    'dialog',
    { id: 'fee', 'aria-labelledby': 'fee-offer' },
    el('p.lead', { id: 'fee-offer' }, phrase('fee.offer', { max: number(String(max)), symbol })),
    el('p', t('fee.hint')),
    el('div.row', el('button', choose(''), t('fee.decline')), el('button.primary', choose('pay'), t('fee.pay'))),
  );
  document.body.append(dialog);
  // Focuses the first button, so a held-down key cannot confirm the fee.
  dialog.showModal();
  return new Promise((resolve) => {
    dialog.onclose = () => {
      dialog.remove();
      resolve(dialog.returnValue === 'pay');
    };
  });
}

/** @type {Payment} */
export const PAYMENT = { limit: NO_LIMIT, confirm };
