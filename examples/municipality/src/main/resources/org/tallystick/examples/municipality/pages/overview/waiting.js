// The user's pending tasks, each with a link to its screen.
/** @import { Child } from '../../parts.js' */
/** @import english from './en.js' */
import {
  badge,
  card,
  disclosure,
  el,
  formatMoney,
  formatMonth,
  lines,
  link,
  pathInRole,
  spread,
  sum,
  wordsFor,
} from '../kit/kit.js';
import { t } from './texts.js';

/**
 * @template Key
 * @typedef {Key extends `task.${infer Kind}` ? Kind : never} KindOf
 */

/**
 * @typedef {object} PendingTask
 * @property {KindOf<keyof typeof english>} kind
 * @property {string} [subject] the id of an agreement or an order
 * @property {string} title
 * @property {string} [period]
 * @property {number} count
 * @property {number} cents
 * @property {string} [day] the last one
 */

/** Additional tasks of one kind are collapsed into one line. */
const MAX_UNFOLDED = 2;

const URGENT = ['ANSWER_NOTICE', 'CONTESTED_CARE', 'REFUSED_ENTRIES', 'STUCK_ENTRIES', 'PAY_OVERDUE'];

/** @param {PendingTask} task */
function pathOf({ kind, subject, period }) {
  switch (kind) {
    case 'APPROVE_ORDER':
      return pathInRole('order', { id: subject });
    case 'SIGN_TERMS':
      return pathInRole('agreement', { id: subject });
    case 'SET_BUDGET':
      return pathInRole('organisation');
    case 'REFUSED_ENTRIES':
    case 'STUCK_ENTRIES':
      return pathInRole('books');
    case 'PAY_OVERDUE':
    case 'SIGN_NETTING':
    case 'FETCH_TRANSFERS':
    case 'CLEAR_DISCREPANCIES':
      return pathInRole('payments');
    case 'CHASE_OVERDUE':
      return pathInRole('invoices', { only: 'overdue' });
    case 'STATE_WORK':
      return pathInRole('new-statement', { agreement: subject, period });
    default:
      return pathInRole('period', { agreement: subject, period });
  }
}

/**
 * @param {PendingTask[]} tasks the most urgent first
 * @param {string} today
 * @returns {HTMLElement}
 */
export function waitingCard(tasks, today) {
  const kinds = [...new Set(tasks.map(({ kind }) => kind))];
  const items = kinds.flatMap((kind) => {
    const ofKind = tasks.filter((task) => task.kind === kind);
    const rows = ofKind.map((task) => taskLine(task, today));
    return rows.length > MAX_UNFOLDED ? [disclosure(summaryOf(ofKind, today), lines(rows))] : rows;
  });
  return card(t('waiting.title'), el('div.overview-waiting', lines(items, t('waiting.none'))));
}

/**
 * @param {PendingTask} task
 * @param {string} today
 */
function taskLine(task, today) {
  const { kind, count, cents } = task;
  const action = link(pathOf(task), t(`task.${kind}`, { count }));
  return spread([action, ' ', urgency(task, today), el('div.soft', detailOf(task))], amountOf(cents));
}

/**
 * @param {PendingTask[]} tasks of one kind, the earliest first
 * @param {string} today
 */
function summaryOf(tasks, today) {
  const text = t(`task.${tasks[0].kind}`, { count: sum(tasks.map(({ count }) => count)) });
  const amount = amountOf(sum(tasks.map(({ cents }) => cents)));
  return el('span.overview-summary', el('span', text, ' ', urgency(tasks[0], today)), amount);
}

/** @param {number} cents */
function amountOf(cents) {
  return cents > 0 && el('b', formatMoney(cents));
}

/**
 * @param {PendingTask} task
 * @param {string} today
 * @returns {Child}
 */
function urgency({ kind, day }, today) {
  if (kind === 'ANSWER_NOTICE' && day) {
    return badge('bad', day < today ? t('waiting.now') : t('waiting.until', { day }));
  }
  return URGENT.includes(kind) && badge('bad', t('waiting.urgent'));
}

/** @param {PendingTask} task */
function detailOf({ kind, title, period }) {
  if (kind === 'APPROVE_ORDER') {
    return wordsFor('orderKind', title) ?? title;
  }
  return period ? `${title} · ${formatMonth(period)}` : title;
}
