// The sheets of a code that two employees print at a desk, one share each.
import { card, el, note } from '../../../parts.js';
import { isFirstShare } from '../codes.js';
import { buttons } from '../forms.js';
import { read, write } from '../operations.js';
import { codeBox, showForPrinting } from '../paper.js';
import { qrPicture } from '../qr-picture.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { Language } from '../language.js' */

/** @type {Language[]} */
const LANGUAGES = ['nl', 'en'];

/**
 * Replaces the screen with the sheet of one share, in both languages.
 * @param {string} share
 * @param {string} page the address at which the recipient enters both shares
 */
export function showShare(share, page) {
  const isFirst = isFirstShare(share);
  const part = isFirst ? 1 : 2;
  const explanations = LANGUAGES.map((lang) => {
    const say = t.in(lang);
    const lines = [say('share.scan'), say('share.type', { page }), say('share.keep')];
    return el('section', { lang }, el('h2', say('share.title', { part })), el('p', lines.join(' ')));
  });
  showForPrinting(
    el('div.screen', note('warn', el('b', t('share.printNow')), ' ', isFirst && t('share.askColleague'))),
    el('article.letter', explanations, codeBox(`${part} / 2`, share, qrPicture(`${page}?code=${share}`))),
  );
}

/**
 * Offers the second share to the person who approved an order.
 * @param {{order: string, state: string}} summary
 * @returns {Promise<Child>} nothing for other readers and orders
 */
export async function secondShareCard({ order, state }) {
  const run = async () => {
    const { share, page } = await write('TakeSecondShare', { order });
    showShare(share, page);
    return null;
  };
  const isOffered = state === 'DONE' && (await read('HasSecondShare', { order }));
  return isOffered && card(t('share.second'), el('p', t('share.yours')), buttons({ label: t('share.show'), run }));
}
