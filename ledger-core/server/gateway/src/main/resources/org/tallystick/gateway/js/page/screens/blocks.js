// The list of blocks, newest first.
import { live } from '../actions.js';
import { card, el, link, table } from '../elements.js';
import { blockLink, number, time } from '../formats.js';
import { read } from '../session.js';
import { t } from '../texts.js';
import { ABSENT } from '../values.js';

/** @import { AddressParameters, Screen } from '../router.js' */

/** @typedef {{height: string, hash: string, time: string, transactionCount: number, proposer?: string}} Block */

const PAGE_SIZE = 15;

/** @param {string | undefined} before a height */
async function blockTable(before) {
  /** @type {{blocks: Block[]}} */
  const { blocks } = await read('blocks', { before, limit: PAGE_SIZE });
  const headings = [t('common.block'), t('common.time'), t('blocks.transactions'), t('blocks.madeBy')];
  const rows = blocks.map((block) => [
    blockLink(block.height),
    time(block.time),
    number(block.transactionCount),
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
