// One block, with its proof and its transactions.
import { card, copyable, el, facts, link } from '../elements.js';
import { byteSize, number, time } from '../formats.js';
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
    [t('common.size'), block.size && byteSize(block.size)],
    [t('common.hash'), copyable(block.hash)],
    [t('block.parent'), height > 0 ? copyable(block.parent) : null],
    [t('block.stateRoot'), copyable(block.stateRoot)],
  );
  const previous = height > 0 && link(`blocks/${height - 1}`, t('block.previous'));
  const next = height < Number(session.status.head.height) && link(`blocks/${height + 1}`, t('block.next'));
  return card(null, header, el('p.row', previous, next));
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
    `${t('transactions.title')} (${number(block.transactionCount)})`,
    nextIndex > Number(index) && stories(transactions, hidden),
    hasMore && el('p', link(`blocks/${heightOrHash}?index=${nextIndex}`, t('common.nextPage'))),
  );
  const proof = proofCard({ hash: block.hash, time: block.time }, () => session.client.proveBlock(block.height));
  return {
    title: phrase('block.title', { height: number(block.height) }),
    content: [headerCard(block), proof, transactionsCard],
  };
}
