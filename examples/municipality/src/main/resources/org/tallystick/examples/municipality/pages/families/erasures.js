// Erasure orders, with each custodian's confirmation.
/** @import { Child } from '../../parts.js' */
import { town } from '../common/town.js';
import {
  badge,
  buttons,
  card,
  download,
  el,
  formatMoment,
  fromBase64,
  lines,
  linkButton,
  live,
  note,
  organisationName,
  pathInRole,
  read,
  row,
} from '../kit/kit.js';
import { cancellationButton } from './erase.js';
import { t } from './texts.js';

/** @typedef {{holder: {organisation: string}, word?: object, loss?: string}} Confirmation */

/**
 * As `AttachmentRecords.ErasureReceipt`.
 * @typedef {object} Receipt
 * @property {{number: number, at: string, dueAt: string, status: string, commitments: string[]}} order
 * @property {Confirmation[]} words
 */

const PAGE = 50;
const CHECK_COMMAND = 'tallystick check-proof erasure-1.proof --trust trust.json';

/**
 * @param {Record<string, string>} parameters `before` is the number of an order
 * @returns {Promise<Child>}
 */
export function drawErasures({ before }) {
  return erasureList(before, async () => new Map());
}

/**
 * @param {string | undefined} before the number of an order
 * @param {(numbers: number[]) => Promise<Map<number, Child>>} remarksOn gives what to show below some of the orders
 * @returns {Promise<Child>}
 */
export function erasureList(before, remarksOn) {
  return live(async () => {
    /** @type {Receipt[]} */
    const receipts = await read('ListErasures', { before });
    const remarks = await remarksOn(receipts.map(({ order }) => order.number));
    const items = receipts.map((receipt) => [receiptLine(receipt), remarks.get(receipt.order.number)]);
    const older = receipts.length === PAGE && pathInRole('erased', { before: receipts[PAGE - 1].order.number });
    return card(
      null,
      lines(items, t('erasures.none')),
      older && row(linkButton(older, t('common.older'))),
      el('small', t('erasures.howToCheck'), ' ', el('code', CHECK_COMMAND)),
    );
  });
}

/** @param {Receipt} receipt */
function receiptLine({ order, words }) {
  const heading = [
    el('b', t('erasures.order', { number: order.number })),
    el('small', formatMoment(order.at), ', ', t('erasures.versions', { count: order.commitments.length })),
  ];
  if (order.status === 'CALLED_OFF') {
    return [heading, row(badge('warn', t('erasures.cancelled')))];
  }
  if (order.status === 'PENDING') {
    const waits = row(badge('warn', t('erasures.waits', { until: order.dueAt })));
    return [heading, waits, town.isOperator && cancellationButton(order.number)];
  }
  const save = async () => {
    download(`erasure-${order.number}.proof`, fromBase64(await read('ProveErasure', { number: order.number })));
  };
  return [heading, row(words.map(confirmationBadge)), buttons({ label: t('erasures.download'), run: save })];
}

/**
 * @param {Confirmation} confirmation
 * @returns {HTMLElement}
 */
export function confirmationBadge(confirmation) {
  const { tone, text } = verdictOn(confirmation);
  return tone === 'bad' ? note(tone, text) : badge(tone, text);
}

/**
 * After a takeover the successor confirms only for its own disk, not the old server's. Do not show that as "erased".
 * @param {Confirmation} confirmation
 * @returns {{tone: 'good' | 'warn' | 'bad', text: string}}
 */
export function verdictOn({ holder, word, loss }) {
  const organisation = organisationName(holder.organisation);
  if (loss) {
    return { tone: 'bad', text: t('erasures.withLoss', { organisation }) };
  }
  return word
    ? { tone: 'good', text: t('erasures.erased', { organisation }) }
    : { tone: 'warn', text: t('erasures.notYet', { organisation }) };
}
