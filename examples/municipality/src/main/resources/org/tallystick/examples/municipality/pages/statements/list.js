// The user's pending tasks, and all periods with work statements.
/** @import { Child } from '../../parts.js' */
/** @import { Heading, State } from './types.js' */
import {
  card,
  dataTable,
  el,
  formatMoney,
  lines,
  link,
  linkButton,
  moneyColumn,
  pathInRole,
  read,
  row,
  spread,
  sum,
} from '../kit/kit.js';
import { t } from './texts.js';
import { counts, otherParty, periodName, periodPath, stateBadge } from './words.js';

/** @typedef {{agreement: string, period: string, count: number, cents: number}} Part */
/** @typedef {Part & {state: State}} Sum */
/** @typedef {Part & {duty: 'APPROVE' | 'ACCEPT' | 'CORRECT' | 'CREDIT', silenceAt?: string}} Task */

/**
 * @param {Record<string, string>} parameters `agreement` keeps to one agreement
 * @returns {Promise<Child>}
 */
export async function drawStatements({ agreement }) {
  /** @type {{agreements: Heading[], sums: Sum[], tasks: Task[]}} */
  const { agreements, sums, tasks } = await read('ListWork', { agreement });
  const headings = new Map(agreements.map((heading) => [heading.agreement, heading]));
  const mayState = agreements.some(({ takesStatements }) => takesStatements);
  const waiting = tasks.flatMap((task) => {
    const heading = headings.get(task.agreement);
    return heading ? [taskLine(task, heading)] : [];
  });
  return [
    (mayState || agreement) &&
      row(
        mayState && linkButton(pathInRole('new-statement', { agreement }), t('new.title'), { primary: true }),
        agreement && linkButton(pathInRole('statements'), t('list.all')),
      ),
    card(t('list.waiting'), lines(waiting, t('list.nothingWaits'))),
    card(t('list.periods'), periodsTable(sums, headings)),
  ];
}

/**
 * @param {Task} task
 * @param {Heading} heading
 */
function taskLine(task, { title, cycle }) {
  const { duty, count, period, silenceAt, cents } = task;
  return spread(
    [
      link(periodPath(task), t(`duty.${duty}`, { count })),
      el('small', `${title}, ${periodName(period, cycle)}`),
      silenceAt && el('small.urgent', t('list.silenceAt', { at: silenceAt })),
    ],
    el('b', formatMoney(cents)),
  );
}

/**
 * @param {Sum[]} sums
 * @param {Map<string, Heading>} headings
 */
function periodsTable(sums, headings) {
  /** @type {Map<string, {agreement: string, period: string, heading: Heading, parts: Sum[]}>} */
  const periods = new Map();
  for (const part of sums) {
    const { agreement, period } = part;
    const heading = headings.get(agreement);
    const parts = [...(periods.get(agreement + period)?.parts ?? []), part];
    if (heading) {
      periods.set(agreement + period, { agreement, period, heading, parts });
    }
  }
  return dataTable({
    name: t('list.periods'),
    rows: [...periods.values()],
    empty: t(headings.size > 0 ? 'list.empty' : 'list.noAgreement'),
    columns: [
      {
        title: t('new.period'),
        value: ({ period }) => period,
        show: (place) => link(periodPath(place), periodName(place.period, place.heading.cycle)),
      },
      {
        title: t('list.agreement'),
        value: ({ heading }) => heading.title,
        show: ({ heading }) => [heading.title, el('small', otherParty(heading))],
      },
      {
        title: t('list.tab'),
        show: ({ parts }) =>
          el(
            'div.states',
            parts.map(({ state, count }) => stateBadge(state, count)),
          ),
      },
      moneyColumn(t('list.amount'), (/** @type {{parts: Sum[]}} */ { parts }) =>
        sum(parts.filter(({ state }) => counts(state)).map(({ cents }) => cents)),
      ),
    ],
  });
}
