// A family's view of the coupons and PIN cards issued on its entitlements.
/** @import { Child } from '../../parts.js' */
/** @import { Paper } from './paper-list.js' */
import { card, el, lines, note, read } from '../kit/kit.js';
import { blockForm, paperLine } from './paper-list.js';
import { t } from './texts.js';

/** @returns {Promise<Child>} */
export async function drawOwnPaper() {
  /** @type {{name: string, paper: Paper[]}[]} */
  const members = await read('MyPaper');
  if (members.length === 0) {
    return card(null, el('p', t('own.none')));
  }
  /** @param {Paper} piece */
  const line = (piece) => paperLine(piece, blockForm(t('block.one'), [piece]));
  return [note('warn', t('own.check')), members.map(({ name, paper }) => card(name, lines(paper.map(line))))];
}
