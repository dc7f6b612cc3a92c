// What a signed-in resident can do about her phones: move her credit to this device, and contest another one.
/** @import { Child } from '../../parts.js' */
/** @import { DeviceView } from '../kit/devices.js' */
import { deviceLines } from '../kit/devices.js';
import { card, confirmation, el, form, link, note, read, redraw, write } from '../kit/kit.js';
import { residentClient } from '../kit/resident.js';
import { holdsCredit, isOnThisPhone, phoneRequestState, requestPhone } from './phone.js';
import { t } from './texts.js';

/** @typedef {{household: string, name: string, isBlocked: boolean, phones: DeviceView[]}} ParentPhones */

/**
 * Offers a resident who sees her credit by signing in to put it on this device.
 * @returns {Promise<Child>} nothing on a phone that has credit
 */
export async function phoneRequestCard() {
  const client = !holdsCredit() && (await residentClient());
  if (!client) {
    return null;
  }
  const state = await phoneRequestState(client);
  if (state === 'WAITING') {
    return note('warn', t('request.waiting'));
  }
  async function ask() {
    await requestPhone();
    await redraw();
  }
  return card(
    t('request.title'),
    state === 'DECLINED' && note('warn', t('request.declined')),
    el('p', t('request.intro')),
    form(confirmation(t('request.ownDevice')), { label: t('request.ask'), run: ask }),
    el('p', link('holder/code', t('request.haveCode'))),
  );
}

/**
 * The phones that have had the resident's credit. When she is signed in on another device, she can block the present one.
 * @returns {Promise<Child>} nothing for a visitor, or for a resident without a household
 */
export async function phoneCards() {
  if (isOnThisPhone()) {
    return card(t('phones.title'), deviceLines((await read('LetterStanding')).phones));
  }
  const client = await residentClient();
  /** @type {ParentPhones[]} */
  const all = client ? await read('MyPhones', {}, client) : [];
  return all.map(({ household, isBlocked, phones }) => {
    async function block() {
      await write('ContestPhone', { household }, { client });
      await redraw(t('activation.blocked'));
    }
    const contest = form(confirmation(t('phones.notMine')), { label: t('activation.block'), run: block });
    return card(t('phones.title'), deviceLines(phones), isBlocked ? note('warn', t('phones.blocked')) : contest);
  });
}
