// The officer's screens about parents' phones: those of one family, and the requests of signed-in residents.
/** @import { Child } from '../../parts.js' */
/** @import { ParentPhones } from '../holder/signed-in.js' */
/** @import { Screen } from '../kit/router.js' */
import { deviceLines } from '../kit/devices.js';
import { buttons, card, el, note, read, saveAndRedraw } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{id: string, at: string, clientNumber: string, parent: ParentPhones}} WaitingRequest */

/** @type {Record<string, Screen>} */
export const office = { phones: { under: 'letters', title: t('requests.title'), draw: drawRequests } };

/**
 * @param {{id: string}} family
 * @returns {Promise<Child>}
 */
export async function familyPart({ id }) {
  /** @type {ParentPhones[]} */
  const parents = await read('PhonesOf', { household: id });
  return card(
    t('family.title'),
    parents.map(({ name, phones }) => [el('h3', name), deviceLines(phones)]),
  );
}

async function drawRequests() {
  /** @type {WaitingRequest[]} */
  const requests = await read('ListPhoneRequests');
  return [
    el('p', t('requests.intro')),
    requests.length > 0 ? requests.map(requestCard) : note('good', t('requests.none')),
  ];
}

/** @param {WaitingRequest} request */
function requestCard({ id, at, clientNumber, parent }) {
  return card(
    parent.name,
    el('p', t('requests.asked', { clientNumber, at })),
    parent.isBlocked && note('warn', t('requests.blocked')),
    deviceLines(parent.phones),
    buttons(
      { label: t('requests.grant'), run: () => saveAndRedraw('GrantPhoneRequest', { id }) },
      { label: t('requests.decline'), run: () => saveAndRedraw('DeclinePhoneRequest', { id }) },
    ),
  );
}
