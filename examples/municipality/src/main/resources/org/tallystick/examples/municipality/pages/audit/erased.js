// The erasures with their receipts, and the officers who ordered them.
/** @import { Child } from '../../parts.js' */
/** @import { Summary } from '../kit/orders.js' */
import { erasureList } from '../families/erasures.js';
import { el, read } from '../kit/kit.js';
import { orderLink } from './names.js';

/**
 * @param {Record<string, string>} parameters `before` is the number of an erasure
 * @returns {Promise<Child>}
 */
export function drawErased({ before }) {
  return erasureList(before, async (numbers) => {
    /** @type {{number: number, order: Summary}[]} */
    const ordered = await read('WhoErased', { numbers });
    return new Map(ordered.map(({ number, order }) => [number, el('p', orderLink(order))]));
  });
}
