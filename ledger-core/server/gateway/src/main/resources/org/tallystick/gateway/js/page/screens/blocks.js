// The list of blocks, newest first.
import { live } from '../actions.js';
import { card, copyable, el, link, short, table } from '../elements.js';
import { blockLink, byteSize, number, time } from '../formats.js';
import { read } from '../session.js';
import { t } from '../texts.js';
import { ABSENT } from '../values.js';

/** @import { AddressParameters, Screen } from '../router.js' */

/**
 * @typedef {object} Block
 * @property {string} height
 * @property {string} hash
 * @property {string} parent its hash
 * @property {string} stateRoot
 * @property {string} time
 * @property {number} [size] in bytes; hidden from a limited reader
 * @property {number} transactionCount
 * @property {string} [proposer]
 */

const PAGE_SIZE = 15;

/** @param {string | undefined} before a height */
async function blockTable(before) {
  /** @type {{blocks: Block[]}} */
  const { blocks } = await read('blocks', { before, limit: PAGE_SIZE });
  const headings = [
    t('common.block'),
    t('common.hash'),
    t('common.time'),
    t('transactions.title'),
    t('common.size'),
    t('blocks.madeBy'),
  ];
  const rows = blocks.map((block) => [
    blockLink(block.height),
    copyable(block.hash, short(block.hash)),
    time(block.time),
    number(block.transactionCount),
    block.size ? byteSize(block.size) : ABSENT,
    block.proposer || ABSENT,
  ]);
  const lowest = blocks.at(-1)?.height;
  const older = Number(lowest) > 0 && el('p', link(`blocks?before=${lowest}`, t('blocks.older')));
  return [table(t('blocks.title'), headings, rows), older];
}

/**
 * @param {AddressParameters} parameters
 * @returns {Promise<Screen>}
 */
export async function blocksScreen({ before }) {
  return { title: t('blocks.title'), content: card(null, await live(() => blockTable(before))) };
}
