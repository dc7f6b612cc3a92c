// The screens that this feature contributes to a role.
/** @import { Child } from '../../parts.js' */
/** @import { Screen } from '../kit/router.js' */
/** @import { Paper } from './paper-list.js' */
import { card, el, lines, linkButton, pathInRole, read } from '../kit/kit.js';
import { drawMemberPaper } from './member-paper.js';
import { paperLine } from './paper-list.js';
import { t } from './texts.js';

export { memberPart } from './member-paper.js';

/** The page size of `TracePaper`. */
const PAGE = 50;

/** @type {Record<string, Screen>} */
export const office = {
  paper: { tab: t('trace.tab'), title: t('member.title'), draw: traceCard },
  'member-paper': { under: 'paper', title: t('member.title'), draw: drawMemberPaper },
};

/** @type {Record<string, Screen>} */
export const audit = { paper: { tab: t('trace.tab'), title: t('member.title'), draw: traceCard } };

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
async function traceCard({ offset = '0' }) {
  /** @type {Paper[]} */
  const paper = await read('TracePaper', { offset: Number(offset) });
  const items = paper.map((piece) => paperLine(piece));
  return card(
    t('trace.title'),
    el('p', t('trace.explained')),
    lines(items, t('member.none')),
    paper.length === PAGE && linkButton(pathInRole('paper', { offset: Number(offset) + PAGE }), t('trace.older')),
  );
}
