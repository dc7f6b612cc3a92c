// Off-chain personal data: the custodians of each class, and the progress of erasure orders.
import { LedgerError } from '../../../tallystick.js';
import { actionButton, download, live, output, problem, refresh, secondaryButton } from '../actions.js';
import { badge, card, commas, el, facts, lines, link } from '../elements.js';
import { number, time } from '../formats.js';
import { send } from '../forms.js';
import { label } from '../labels.js';
import { session, shownSchema } from '../session.js';
import { phrase, t } from '../texts.js';

/** @import { AddressParameters, Screen } from '../router.js' */

/** @typedef {{organisation: string}} Holder a custodian node */

/**
 * @typedef {object} Order
 * @property {string} number
 * @property {string} status
 * @property {string} cause
 * @property {string} at when it was given
 * @property {string} dueAt until when it can be cancelled
 * @property {string[]} commitments of the attachments to erase
 */

/**
 * @typedef {object} Confirmation
 * @property {Holder} holder
 * @property {object} [word] present once the custodian has confirmed the erasure
 * @property {object} [loss] present if the custodian has lost a store, in which a copy may remain
 */

const ORDERS_PER_PAGE = 5;

/**
 * @param {string} query
 * @param {object} fields
 */
function queryRegister(query, fields) {
  return session.client.query('attachments', query, fields);
}

/**
 * The distinct organisations of the given custodians.
 * @param {Holder[]} holders
 */
export function organisationsOf(holders) {
  const names = new Set(holders.map(({ organisation }) => organisation));
  return commas([...names].map((name) => el('bdi', name)));
}

/**
 * A button that downloads the proof of an erasure.
 * @param {string} order its number
 * @param {HTMLElement} result
 */
export function receiptButton(order, result) {
  return secondaryButton(t('erasure.receipt'), result, async () => {
    download(`erasure-${order}.proof`, await session.client.bytes(`/v1/proofs/erasures/${order}`));
    return el('p', t('erasure.receiptHint'));
  });
}

/** @param {{role: string, purpose: string, until: string}} grant */
function grantLine({ role, purpose, until }) {
  return el('div', phrase('privacy.grant', { role: el('bdi', role), purpose: el('bdi', purpose), time: time(until) }));
}

/** @param {{organisation: string, name: string}} dataClass */
async function classLine(dataClass) {
  const { holders, invited, days, cancellationHours, grants } = await queryRegister('RulesOf', { dataClass });
  const none = t('common.none');
  const rules = facts(
    [t('privacy.responsible'), el('bdi', dataClass.organisation)],
    [t('privacy.holders'), holders.length > 0 ? organisationsOf(holders) : none],
    [t('privacy.notConsented'), invited.length > 0 ? organisationsOf(invited) : null],
    [t('privacy.term'), phrase('privacy.days', { days: number(days) })],
    [
      t('privacy.cancellationPeriod'),
      cancellationHours > 0 ? phrase('privacy.hours', { hours: number(cancellationHours) }) : none,
    ],
    [t('privacy.readers'), grants.length > 0 ? grants.map(grantLine) : none],
  );
  const where = `value.terms.dataClass.name:eq:${encodeURIComponent(dataClass.name)}`;
  return [el('strong', link(`contracts/attachments/entries?where=${where}`, dataClass.name)), rules];
}

async function classList() {
  const { rows } = await session.client.list('attachments', 'classes');
  return lines(await Promise.all(rows.map(({ key }) => classLine(key))));
}

/** @param {Confirmation} confirmation */
function confirmationBadge({ word, loss }) {
  if (loss) {
    return badge('warn', t('erasure.erasedButLost'));
  }
  return word ? badge('good', t('erasure.erased')) : badge('bad', t('erasure.unconfirmed'));
}

/** @param {Confirmation} confirmation */
function confirmationLine(confirmation) {
  return el('p.between', el('bdi', confirmation.holder.organisation), confirmationBadge(confirmation));
}

/**
 * @param {Order} order
 * @param {HTMLElement} result
 */
function cancellationButton(order, result) {
  return actionButton(t('erasure.cancel'), result, async () => {
    try {
      return await send('attachments', 'CancelErasure', { order: order.number });
    } finally {
      result.focus(); // a focused region is not refreshed
      await refresh();
    }
  });
}

/**
 * @param {{order: Order, words: Confirmation[]}} receipt the result of the ReceiptOf query
 * @param {HTMLElement} result
 */
function orderLine({ order, words: confirmations }, result) {
  const cause = label(shownSchema('attachments'), `ErasureCause.${order.cause}`);
  const origin = el(
    'small',
    phrase('erasure.orderedBy', { time: time(order.at), cause, count: order.commitments.length }),
  );
  if (order.status === 'CALLED_OFF') {
    return [el('strong', phrase('erasure.orderCancelled', { number: order.number })), origin];
  }
  if (order.status === 'PENDING') {
    const mayCancel = session.key !== undefined && order.cause !== 'MAJORITY';
    return [
      el('strong', phrase('erasure.orderPending', { number: order.number })),
      origin,
      el('p', phrase('erasure.cancelUntil', { time: time(order.dueAt) })),
      mayCancel && cancellationButton(order, result),
    ];
  }
  const erased = confirmations.filter(({ word, loss }) => word && !loss).length;
  return [
    el('strong', phrase('erasure.order', { number: order.number, erased, holders: confirmations.length })),
    origin,
    confirmations.map(confirmationLine),
    receiptButton(order.number, result),
  ];
}

/** Orders are numbered from 1. This query returns the ledger-wide totals for any id. */
async function countOrders() {
  const { totals } = await queryRegister('CustodianTasksOf', { node: session.governorsAccount });
  return Number(totals.orders);
}

/**
 * @param {string | undefined} before the number above the first order to show
 * @param {HTMLElement} result
 */
async function orderList(before, result) {
  const newest = before ? Number(before) - 1 : await countOrders();
  const numbers = Array.from({ length: Math.min(newest, ORDERS_PER_PAGE) }, (_, index) => newest - index);
  const receipts = await Promise.all(numbers.map((order) => queryRegister('ReceiptOf', { order })));
  const items = receipts.filter(Boolean).map((receipt) => orderLine(receipt, result));
  return [
    lines(items, t('common.nothingYet')),
    newest > ORDERS_PER_PAGE && link(`data?before=${numbers.at(-1)}`, t('common.nextPage')),
  ];
}

/**
 * @param {AddressParameters} parameters
 * @returns {Promise<Screen>}
 */
export async function privacyScreen({ before }) {
  if (!shownSchema('attachments')) {
    return { title: t('privacy.title'), content: problem(new LedgerError('NOT_FOUND')) };
  }
  const result = output();
  const hint = el('p', phrase('privacy.hint', { link: link('me', t('myData.title')) }));
  const classesCard = card(t('privacy.classes'), await live(classList));
  const ordersCard = card(t('erasure.orders'), await live(() => orderList(before, result)), result);
  return { title: t('privacy.title'), content: [hint, el('div.halves', classesCard, ordersCard)] };
}
