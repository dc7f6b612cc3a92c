// All polls and drafts of the organisation.
/** @import { Child } from '../../parts.js' */
/** @import { PollView } from './types.js' */
import { card, el, lines, link, linkButton, live, pathInRole, read, row, spread } from '../kit/kit.js';
import { phaseBadge } from './parts.js';
import { t } from './texts.js';

/** @param {PollView} view */
function pollLine(view) {
  const { poll, outline, head } = view;
  const period = t('list.period', { opens: outline.opens, closes: outline.closes });
  const turnout = head && head.turnout > 0 && el('small', t('list.turnout', { count: head.turnout }));
  return spread([link(pathInRole('poll', { id: poll }), outline.name), el('small', period), turnout], phaseBadge(view));
}

/**
 * @param {Record<string, string>} parameters `before` is where an earlier page has ended
 * @returns {Promise<Child>}
 */
export async function drawList({ before }) {
  const list = await live(async () => {
    /** @type {{polls: PollView[], next?: number}} */
    const { polls, next } = await read('ListPolls', { before });
    return [
      lines(polls.map(pollLine), t('list.none')),
      next ? row(linkButton(pathInRole('', { before: next }), t('list.older'))) : null,
    ];
  });
  return [row(linkButton(pathInRole('draft'), t('list.new'), { primary: true })), card(null, list)];
}
