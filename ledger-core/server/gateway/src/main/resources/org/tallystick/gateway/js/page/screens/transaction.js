// One transaction: what it did, its proof, and all fields of its call and events.
import { stepEvent } from '../../client/orders.js';
import { accountLink } from '../account-names.js';
import { card, disclosure, el, facts, lines, link } from '../elements.js';
import { blockLink, number, time } from '../formats.js';
import { title } from '../labels.js';
import { proofCard } from '../proofs.js';
import { read, session, shownSchema } from '../session.js';
import { phrase, t } from '../texts.js';
import { fields, show, statusBadge, story } from '../values.js';

/** @import { FinalTransaction, Receipt } from '../../../tallystick.js' */
/** @import { AddressParameters, Screen } from '../router.js' */

/**
 * A transaction that is pending or dropped.
 * @param {{id: string, status: string, detail?: string}} transaction
 */
function unfinishedCard({ id, status, detail }) {
  const known = facts(
    [t('transaction.outcome'), statusBadge('warn', status)],
    [t('common.details'), detail],
    [t('common.id'), el('code', id)],
  );
  return card(null, known);
}

/** @param {Pick<Receipt, 'call' | 'result'>} answered a transaction, or a call of its batch */
function answerOf({ call, result }) {
  if (result == null) {
    return null;
  }
  const schema = shownSchema(call.contract);
  const type = schema?.calls.find(({ name }) => name === call.name)?.answer ?? { type: 'bytes' };
  return show(schema, type, result, { whole: true });
}

/** @param {Receipt} receipt */
function feeOf({ fee }) {
  const symbol = session.client.genesis.economy?.symbol;
  return fee && phrase('transaction.paidBy', { amount: number(fee.amount), symbol, payer: accountLink(fee.payer) });
}

/** @param {FinalTransaction & {detail?: string}} transaction */
function outcomeCard({ id, status, detail, receipt }) {
  const { contract } = receipt.call;
  const outcome = stepEvent('StepFailed', receipt.events) ? 'REVERTED' : status;
  const known = facts(
    [t('transaction.outcome'), statusBadge(outcome === 'SUCCEEDED' ? 'good' : 'bad', outcome)],
    [t('common.time'), time(receipt.time)],
    [t('transaction.sender'), accountLink(receipt.sender, { whole: true })],
    [t('transaction.fee'), feeOf(receipt)],
    [t('common.contract'), link(`contracts/${contract}`, contract)],
    [t('common.answer'), receipt.parts || stepEvent('StepFailed', receipt.events) ? null : answerOf(receipt)],
    [t('common.block'), blockLink(receipt.height)],
    [t('common.id'), el('code', id)],
  );
  return card(null, el('div.lead', story(status, receipt, detail)), known);
}

/** @param {FinalTransaction} transaction */
function transactionProofCard({ id, status, receipt }) {
  const { sender, call, events, revert, revertedPart, revertPath, fee, height } = receipt;
  const parts = receipt.parts?.map((part) => ({ call: part.call }));
  return proofCard(
    { status, sender, call, parts, events, revert, revertedPart, revertPath, fee, height, time: receipt.time },
    () => session.client.proveTransaction(id),
    (proof) => el('div', phrase('proof.transaction', { story: story(proof.status, proof) })),
  );
}

/**
 * The calls of a batch in order, each with its fields and result.
 * @param {Receipt} receipt
 */
function partsCard({ parts, revertedPart }) {
  const items = parts?.map((part, place) => {
    const { contract, name } = part.call;
    const heading = el(
      'strong',
      phrase('transaction.part', { number: place + 1, name: title(shownSchema(contract), name) }),
    );
    const outcome = place === revertedPart && [' ', statusBadge('bad', 'REVERTED')];
    const response = answerOf(part);
    return [
      el('p', heading, ' · ', link(`contracts/${contract}`, contract), outcome),
      fields(part.call),
      response !== null && el('p', `${t('common.answer')}: `, response),
    ];
  });
  return items && card(t('transaction.parts'), lines(items));
}

/**
 * Adds the calls of a failed step. The receipt has no parts in that case, because the transaction itself succeeded.
 * @param {Receipt} receipt
 * @returns {Promise<Receipt>}
 */
async function withFailedStep(receipt) {
  const failure = stepEvent('StepFailed', receipt.events)?.value?.failure;
  if (!failure) {
    return receipt;
  }
  const { steps } = await session.client.readOrder([receipt.call.value?.step]).catch(() => ({ steps: [] })); // it may be malformed
  return { ...receipt, parts: steps[0]?.map((call) => ({ call })), revertedPart: failure.call };
}

/** @param {Receipt} receipt */
function detailsCard({ call, events }) {
  const titleOf = (/** @type {Receipt['call']} */ record) => title(shownSchema(record.contract), record.name);
  const hasSeveralContracts = events.some(({ contract }) => contract !== events[0].contract);
  const eventTitle = (/** @type {Receipt['call']} */ event) =>
    phrase('transaction.event', { name: [titleOf(event), hasSeveralContracts && ` · ${event.contract}`] });
  return card(
    t('common.details'),
    disclosure(phrase('transaction.call', { name: titleOf(call) }), fields(call)),
    events.map((event) => disclosure(eventTitle(event), fields(event))),
  );
}

/**
 * @param {AddressParameters} _parameters
 * @param {string} id
 * @returns {Promise<Screen>}
 */
export async function transactionScreen(_parameters, id) {
  const transaction = { ...(await read(`transactions/${id}`)), id }; // the proof must be for the requested id
  const content = transaction.receipt
    ? [
        outcomeCard(transaction),
        partsCard(await withFailedStep(transaction.receipt)),
        transactionProofCard(transaction),
        detailsCard(transaction.receipt),
      ]
    : unfinishedCard(transaction);
  return { title: t('common.transaction'), content };
}
