// The block explorer's home screen: health, a first transaction, the network and recent activity.
import { live } from '../actions.js';
import { card, el, link } from '../elements.js';
import { healthNote } from '../health.js';
import { causeList, networkFigure, readDiagnosis } from '../network.js';
import { read, session } from '../session.js';
import { t } from '../texts.js';
import { stories } from '../values.js';
import { firstTransactionCard } from './first-transaction.js';
import { overviewCharts } from './overview-charts.js';

/** @import { Screen } from '../router.js' */

const RECENT_TRANSACTIONS = 8;

async function networkCard() {
  const causes = await live(() => readDiagnosis().then(causeList, () => null)); // the diagram shows the error
  const details = el('p', link('nodes', t('network.details')));
  return card(t('network.title'), await live(networkFigure), el('div', { 'aria-live': 'polite' }, causes), details);
}

async function recentTransactions() {
  const { transactions } = await read('transactions', { limit: RECENT_TRANSACTIONS });
  return stories(transactions);
}

/** @returns {Promise<Screen>} */
export async function overviewScreen() {
  const [health, writeCard, validatorsCard, charts, recent] = await Promise.all([
    live(async () => healthNote(session.status)),
    firstTransactionCard(),
    networkCard(),
    overviewCharts(),
    live(recentTransactions),
  ]);
  return {
    title: t('overview.title'),
    content: [health, el('div.halves.level', writeCard, validatorsCard), charts, card(t('overview.recent'), recent)],
  };
}
