// One payment or netting: its items, each party's confirmation, and the next step.
/** @import { Child } from '../../parts.js' */
/** @import { Item, Settlement } from './parts.js' */
import {
  buttons,
  card,
  confirmation,
  disclosure,
  download,
  el,
  facts,
  form,
  formatMoment,
  formatMoney,
  fromBase64,
  read,
  redraw,
  saveAndRedraw,
  selectField,
  write,
} from '../kit/kit.js';
import { balanceText, itemTable, stageBadge } from './parts.js';
import { t } from './texts.js';

/**
 * As `SettlementOperations.SettlementDetails`.
 * @typedef {object} Details
 * @property {Settlement} view
 * @property {string} account
 * @property {number} ownWord
 * @property {number} [otherWord]
 * @property {string} [fetched]
 * @property {Item[]} items
 * @property {boolean} mayOrder
 */

const VERSIONS = { V09: 'pain.001.001.09', V03: 'pain.001.001.03' };
const UNSIGNED = ['TO_SIGN', 'PROPOSED', 'OVERTAKEN', 'DECLINED'];

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawSettlement({ number }) {
  /** @type {Details} */
  const details = await read('ShowSettlement', { settlement: Number(number) });
  const { view, items } = details;
  return [
    card(t(view.isNetting ? 'settlement.netting' : 'settlement.payment', { name: view.name }), summary(details)),
    card(t('settlement.next'), el('p', t(`next.${view.stage}`, { name: view.name })), nextStep(details), undo(details)),
    card(t('settlement.items'), itemTable(t('settlement.items'), items)),
  ];
}

/** @param {Details} details */
function summary({ view, account, ownWord, otherWord, fetched }) {
  const moves = view.cents !== 0 && !UNSIGNED.includes(view.stage);
  /** @type {Child[][]} */
  const pairs = [
    [t('column.reference'), view.reference],
    [t('column.state'), stageBadge(view.stage)],
    [t('settlement.balance'), el('b', balanceText(view.cents))],
  ];
  if (view.cents !== 0) {
    pairs.push([t('settlement.account'), account.replace(/(.{4})(?=.)/g, '$1 ')]);
  }
  if (fetched) {
    pairs.push([t('settlement.fetched'), formatMoment(fetched)]);
  }
  if (moves) {
    pairs.push([t('settlement.ownWord'), formatMoney(ownWord)]);
  }
  if (moves && otherWord !== undefined) {
    pairs.push([t('settlement.otherWord', { name: view.name }), formatMoney(otherWord)]);
  }
  return facts(...pairs);
}

/**
 * @param {Details} details
 * @returns {Child}
 */
function nextStep({ view: { number: settlement, stage, reference }, mayOrder }) {
  const drop = { label: t('settlement.drop'), run: () => saveAndRedraw('DropNetting', { settlement }) };
  const sign = { label: t('settlement.sign'), run: () => saveAndRedraw('SignNetting', { settlement }) };
  const again = { label: t('settlement.orderAgain'), run: () => saveAndRedraw('PrepareUndo', { reference }) };
  switch (stage) {
    case 'TO_SIGN':
      return mayOrder && form([], sign, drop);
    case 'PROPOSED':
    case 'OVERTAKEN':
      return mayOrder && buttons(drop);
    case 'HELD':
      return mayOrder && buttons(again);
    case 'TO_FETCH':
      return fileForm(settlement, false);
    case 'SENT':
      return disclosure(t('file.again'), fileForm(settlement, true));
    default:
      return null;
  }
}

/**
 * @param {number} settlement
 * @param {boolean} again
 */
function fileForm(settlement, again) {
  /** @param {Record<string, string>} values */
  const run = async ({ version }) => {
    const { name, content } = await write('FetchTransferFile', { settlement, version, again });
    download(name, fromBase64(content));
    await redraw(t('file.saved', { name }));
  };
  const fields = [selectField(t('file.version'), 'version', VERSIONS), again && confirmation(t('file.notSent'))];
  return form(fields, { label: t('file.download'), run });
}

/**
 * A payer can retry a transfer that has not arrived, and a payee can retract what it recorded.
 * @param {Details} details
 * @returns {Child}
 */
function undo({ view: { stage, cents, reference }, ownWord, otherWord, mayOrder }) {
  const isPayer = cents < 0;
  const isPossible = isPayer ? ['SENT', 'PAID'].includes(stage) && !otherWord : ownWord > 0;
  const action = { label: t('undo.ask'), run: () => saveAndRedraw('PrepareUndo', { reference }) };
  return (
    mayOrder &&
    isPossible &&
    disclosure(
      t(isPayer ? 'undo.transfer' : 'undo.title'),
      form(confirmation(t(isPayer ? 'undo.transferSure' : 'undo.receiptSure')), action),
    )
  );
}
