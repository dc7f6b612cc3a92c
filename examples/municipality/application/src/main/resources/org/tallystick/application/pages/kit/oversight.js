// The Approvals and Journal screens. A role adds them to its own: `screens = { '': home, ...oversightScreens }`.
import { countWaiting, drawApprovals } from './oversight/approvals.js';
import { drawJournal } from './oversight/journal.js';
import { drawOrder } from './oversight/order.js';
import { t } from './oversight/texts.js';

export { drawApprovals, drawJournal };
export { defineCallAmounts, defineOrderItems } from './oversight/items.js';
export { defineCallSentences } from './oversight/steps.js';
export { omitTotalsOf } from './oversight/totals.js';
export { versionChange } from './oversight/parts.js';

/** @type {Record<'approvals' | 'order' | 'journal', import('./router.js').Screen>} */
export const oversightScreens = {
  approvals: { tab: t('approvals.title'), title: t('approvals.title'), draw: drawApprovals, count: countWaiting },
  order: { under: 'approvals', title: t('order.title'), draw: drawOrder },
  journal: { tab: t('journal.title'), title: t('journal.title'), draw: drawJournal },
};
