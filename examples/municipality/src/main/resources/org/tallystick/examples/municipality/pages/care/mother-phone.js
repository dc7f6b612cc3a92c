// The key on a mother's phone, and the statements she signs with it. The phone stores only that key.
/** @import { VisitAnswer } from './hashes.js' */
/** @import { MotherView } from './types.js' */
import { Key, signStatement } from '../../tallystick.js';
import {
  clientFor,
  connectWith,
  keptKey,
  keyOfCode,
  ownKey,
  read,
  refuse,
  session,
  storageKey,
  write,
} from '../kit/kit.js';
import { consentFields } from './hashes.js';

const RETRY_MILLIS = 5_000;

/** Each letter has its own key, so a wrong code never overwrites a working key. */
const keyName = (/** @type {string} */ letter) => `mother ${letter}`;
const lastLetterKey = () => storageKey('mother letter');

/** @returns {Promise<void>} */
export async function connectPhone() {
  const letter = localStorage.getItem(lastLetterKey());
  await connectWith((letter && (await keptKey(keyName(letter)))) || (await Key.generate()));
}

/**
 * Binds a letter to this phone.
 * @param {string} code
 * @returns {Promise<void>}
 */
export async function useLetter(code) {
  const letter = await keyOfCode(code);
  const phone = await ownKey(keyName(letter.account));
  await write('UseCareLetter', { phone: phone.account }, { client: await clientFor(letter) });
  localStorage.setItem(lastLetterKey(), letter.account);
  await connectWith(phone);
}

/**
 * Blocks newer letters and phones.
 * @param {string} [code] from a notice about a new phone; without it, this phone's key is used
 * @returns {Promise<void>}
 */
export async function contest(code) {
  await write('ContestCareLetter', {}, code ? { client: await clientFor(await keyOfCode(code)) } : {});
}

/**
 * @returns {Promise<MotherView | undefined>} undefined if this phone has no case
 * @throws CarePhoneEnded if it has been blocked or replaced
 */
export async function myCare() {
  if (!localStorage.getItem(lastLetterKey())) {
    return undefined;
  }
  return read('MyCare').catch((error) => (error.reason === 'CarePhoneUnknown' ? undefined : Promise.reject(error)));
}

/** @returns {Promise<MotherView>} */
export async function requireCare() {
  return (await myCare()) ?? refuse('CarePhoneUnknown');
}

/**
 * Resolves when the case has a newer version than the view, or is no longer this phone's. A failed poll is retried.
 * @param {MotherView} view
 * @param {AbortSignal} signal
 * @returns {Promise<boolean>} false if the reader has left the screen
 */
export async function awaitChange({ version }, signal) {
  while (!signal.aborted) {
    try {
      if ((await read('WatchMyCare', { seen: version })) !== version) {
        break;
      }
    } catch (error) {
      if (/** @type {{reason?: string}} */ (error).reason?.startsWith('CarePhone')) {
        break;
      }
      await new Promise((resolve) => {
        setTimeout(resolve, RETRY_MILLIS);
      });
    }
  }
  return !signal.aborted;
}

/**
 * Signs the log as displayed, with the given answers.
 * @param {MotherView} view
 * @param {VisitAnswer[]} answers
 * @param {string} [recipient] the insurer by default
 * @returns {Promise<object>}
 */
export async function signConsent(view, answers, recipient = view.insurer.id) {
  const { client } = session;
  const fields = await consentFields(view, answers, recipient);
  return signStatement(client.chainId, await client.schema('agreement'), 'CareConsent', fields, client.keys);
}
