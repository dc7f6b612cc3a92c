// Asks for a confirmation of typed account ids that the ledger has never seen. An id has no checksum, so one wrong digit
// gives an account whose key nobody has. The CLI applies the same rules, in NewAccountOption.
import { FORBIDDEN, UNAUTHORIZED } from './actions.js';
import { el, fill, note } from './elements.js';
import { session } from './session.js';
import { t } from './texts.js';

/** These calls introduce an account, or only take something from it. */
const UNCHECKED_CALLS = [
  'members.AdmitAccount',
  'access.GrantToGuest',
  'approvals.Enrol',
  'approvals.AppointDevice',
  'members.RemoveAccount',
  'access.Revoke',
  'approvals.WithdrawDevice',
  'governance.RemoveGovernor',
];

/**
 * @param {string} call as `contract.Name`
 * @param {any} value
 */
function isUnchecked(call, value) {
  const revokesAllowance = call === 'token.Approve' && value.amount === '0';
  const revokesWriter = ['log.SetWriter', 'kv.SetWriter'].includes(call) && !value.allowed;
  return revokesAllowance || revokesWriter || UNCHECKED_CALLS.includes(call);
}

/**
 * The accounts that were typed as ids and have no name. Those in personal records stay in the browser.
 * @param {HTMLElement} fields
 * @returns {string[]}
 */
function typedIds(fields) {
  const inputs = /** @type {HTMLInputElement[]} */ ([...fields.querySelectorAll('input[data-takes-account]')]);
  const ids = inputs
    .filter((input) => !input.closest('[data-personal]'))
    .flatMap((input) => /^(?:0x)?([0-9a-f]{64})$/.exec(input.value.trim().toLowerCase())?.[1] ?? []);
  return [...new Set(ids)].filter((id) => id !== session.key?.account && !session.names.has(id));
}

/**
 * @param {string} id
 * @returns {Promise<boolean | undefined>} undefined if this reader may not look it up
 */
async function hasSeen(id) {
  try {
    return (await session.client.get(`/v1/accounts/${id}/seen`)).seen;
  } catch (error) {
    if ([UNAUTHORIZED, FORBIDDEN].includes(/** @type {{status?: number}} */ (error).status ?? 0)) {
      return undefined;
    }
    throw error;
  }
}

/**
 * The check for one form. A confirmation counts only for the id that it shows.
 * @param {string} call as `contract.Name`
 * @param {HTMLElement} fields contains the form's inputs
 * @returns {{node: HTMLElement, refusal: (value: object) => Promise<HTMLElement | undefined>}} `node` shows the
 *   checkboxes; `refusal` gives a note while an id is unconfirmed
 */
export function newAccountCheck(call, fields) {
  const node = el('div');
  /** @type {Map<string, HTMLInputElement>} */
  const boxes = new Map();
  const show = () => {
    const ids = typedIds(fields);
    [...boxes.keys()].filter((id) => !ids.includes(id)).forEach((id) => boxes.delete(id));
    const labels = Array.from(boxes, ([id, box]) =>
      el('label', box, el('span', t('form.confirmAccount'), ' ', el('code', id))),
    );
    fill(node, labels);
  };
  fields.addEventListener('input', ({ target }) => node.contains(/** @type {Node} */ (target)) || show());

  /** @param {object} value */
  const refusal = async (value) => {
    const unconfirmed = isUnchecked(call, value) ? [] : typedIds(fields).filter((id) => !boxes.get(id)?.checked);
    const seen = await Promise.all(unconfirmed.map(hasSeen));
    const doubtful = unconfirmed.filter((_, index) => !seen[index]);
    if (doubtful.length === 0) {
      return undefined;
    }
    doubtful.forEach((id) => boxes.set(id, el('input', { type: 'checkbox' })));
    show();
    return note('warn', t(seen.includes(false) ? 'form.unseenAccount' : 'form.uncheckedAccount'));
  };
  return { node, refusal };
}
