// One block, with its proof and its transactions.
import { card, el, facts, link } from '../elements.js';
import { blockLink, number, time } from '../formats.js';
import { proofCard } from '../proofs.js';
import { read, session } from '../session.js';
import { phrase, t } from '../texts.js';
import { stories } from '../values.js';

/** @import { AddressParameters, Screen } from '../router.js' */
/** @import { Block } from './blocks.js' */

/** @param {Block} block */
function headerCard(block) {
  const height = Number(block.height);
  const header = facts(
    [t('common.time'), time(block.time)],
    [t('blocks.madeBy'), block.proposer || null],
    [t('common.id'), el('code', block.hash)],
    [t('block.previous'), height > 0 ? blockLink(height - 1) : null],
  );
  return card(null, header);
}

/**
 * @param {AddressParameters} parameters `index` is that of the first transaction to show
 * @param {string} heightOrHash
 * @returns {Promise<Screen>}
 */
export async function blockScreen({ index = '0' }, heightOrHash) {
  const { block, transactions, hidden } = await read(`blocks/${heightOrHash}`, { index });
  const nextIndex = Number(index) + transactions.length + (hidden ?? 0);
  const hasMore = nextIndex < block.transactionCount;
  const transactionsCard = card(
    `${t('blocks.transactions')} (${number(block.transactionCount)})`,
    nextIndex > Number(index) && stories(transactions, hidden),
    hasMore && el('p', link(`blocks/${heightOrHash}?index=${nextIndex}`, t('common.nextPage'))),
  );
  const proof = proofCard({ hash: block.hash, time: block.time }, () => session.client.proveBlock(block.height));
  return {
    title: phrase('block.title', { height: number(block.height) }),
    content: [headerCard(block), proof, transactionsCard],
  };
}
