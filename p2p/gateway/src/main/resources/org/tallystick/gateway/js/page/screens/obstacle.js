// What the reader sees in place of a screen that cannot be shown: the reason, and a way to go on.
import { FORBIDDEN, UNAUTHORIZED, problem } from '../actions.js';
import { el, note } from '../elements.js';
import { OtherLedgerError, acceptLedger, reconnect, session } from '../session.js';
import { phrase, t } from '../texts.js';
import { keyScreen } from './key.js';
import { myDataScreen } from './my-data.js';

/** @import { Problem } from '../actions.js' */
/** @import { AddressParameters, Screen } from '../router.js' */

/**
 * @param {OtherLedgerError} error
 * @returns {Screen}
 */
function otherLedgerScreen({ known, served }) {
  const warning = note('warn', phrase('frame.otherLedger', { before: el('code', known), now: el('code', served) }));
  const onclick = () => {
    acceptLedger(served);
    reconnect();
  };
  return { title: t('frame.cannotShow'), content: [warning, el('button', { onclick }, t('frame.useNewLedger'))] };
}

/**
 * A person needs no role for their own data, if the gateway has made that scope public.
 * @param {AddressParameters} parameters
 * @returns {Promise<Screen | null>}
 */
async function ownDataScreen(parameters) {
  const ownData = await myDataScreen(parameters).catch(() => null);
  if (!ownData) {
    return null;
  }
  const key = await keyScreen();
  return { title: ownData.title, content: [ownData.content, el('h2', key.title), key.content] };
}

/**
 * @param {Problem} error
 * @param {AddressParameters} parameters of the address
 * @returns {Promise<Screen>}
 */
export async function obstacleScreen(error, parameters) {
  if (error instanceof OtherLedgerError) {
    return otherLedgerScreen(error);
  }
  const ownData = error.status === FORBIDDEN && session.client ? await ownDataScreen(parameters) : null;
  if (ownData) {
    return ownData;
  }
  const isRefusal = error.status === UNAUTHORIZED || error.status === FORBIDDEN;
  if (isRefusal && error.reason !== 'PROXY_REJECTED') {
    const key = await keyScreen();
    return { title: t('frame.signIn'), content: [problem(error), key.content] };
  }
  return { title: t('frame.cannotShow'), content: problem(error) };
}
