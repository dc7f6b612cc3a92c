// The error screen, with the reason and a next step.
import { FORBIDDEN, UNAUTHORIZED, actionButton, idField, output, problem } from '../actions.js';
import { card, el, note } from '../elements.js';
import {
  OtherLedgerError,
  acceptLedger,
  expectedLedger,
  isLimitedReader,
  linkTo,
  reconnect,
  session,
} from '../session.js';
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

/** Prompts for the id of a hidden ledger, and stores it only after that ledger has responded. */
function ledgerIdCard() {
  const id = Object.assign(idField(), { pattern: '[0-9a-f]{64}', value: expectedLedger() ?? '' });
  const result = output();
  const openButton = actionButton(t('frame.openLedger'), result, async () => {
    history.replaceState(null, '', linkTo(id.value));
    reconnect();
  });
  return card(null, el('form', el('label', t('frame.ledgerId'), id), openButton), result);
}

/**
 * Users need no role to see their own data if the gateway makes that scope public.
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
  if (error.reason === 'CHAIN_ID_NEEDED') {
    return { title: t('frame.signIn'), content: [problem(error), ledgerIdCard()] };
  }
  if (error.reason === 'MissingRole' && isLimitedReader()) {
    return { title: t('frame.cannotShow'), content: problem(error) };
  }
  const ownData = error.status === FORBIDDEN && session.client ? await ownDataScreen(parameters) : null;
  if (ownData) {
    return ownData;
  }
  const isRejection = error.status === UNAUTHORIZED || error.status === FORBIDDEN;
  if (isRejection && error.reason !== 'PROXY_REJECTED') {
    const key = await keyScreen();
    return {
      title: t('frame.signIn'),
      content: [problem(error), key.content, error.reason === 'UNKNOWN_READER' && ledgerIdCard()],
    };
  }
  return { title: t('frame.cannotShow'), content: problem(error) };
}
