// The block explorer's home screen: health, usage, participants and recent activity.
import { live } from '../actions.js';
import { card, el, lines } from '../elements.js';
import { healthNote, presenceBadge, quorumSentence } from '../health.js';
import { read, session } from '../session.js';
import { t } from '../texts.js';
import { accountLinks, stories } from '../values.js';
import { overviewCharts } from './overview-charts.js';

/** @import { Screen } from '../router.js' */

const RECENT_TRANSACTIONS = 8;

async function members() {
  const { validators, governors } = session.status;
  return [
    lines(validators.map((validator) => el('div.between', el('bdi', validator.name), presenceBadge(validator)))),
    quorumSentence(session.status),
    governors.length > 0 && [el('h3', t('common.governors')), accountLinks(governors.map(({ account }) => account))],
  ];
}

async function recentTransactions() {
  const { transactions } = await read('transactions', { limit: RECENT_TRANSACTIONS });
  return stories(transactions);
}

/** @returns {Promise<Screen>} */
export async function overviewScreen() {
  const health = await live(async () => healthNote(session.status));
  const membersCard = card(t('overview.members'), await live(members));
  const recentCard = card(t('overview.recent'), await live(recentTransactions));
  const charts = await overviewCharts();
  return { title: t('overview.title'), content: [health, charts, el('div.columns', membersCard, recentCard)] };
}
