// The work that waits for a staff member, oldest first. Each task links to the screen with its action.
import { card, el, lines, link, note } from '../../parts.js';
import { pathInRole } from './address.js';
import { wordsFor } from './language.js';
import { read } from './operations.js';
import { t } from './texts.js';
import { spread } from './widgets.js';

/** @import { Child } from '../../parts.js' */
/** @import { Screen } from './router.js' */

/**
 * As `PendingTask`.
 * @typedef {object} Task
 * @property {string} kind
 * @property {string} link
 * @property {number} count
 * @property {string} [since]
 * @property {Record<string, any>} values
 */

/**
 * Returns a task's text. A kind without a text is shown raw, so that no task is lost.
 * @param {Task} task
 * @returns {string}
 */
export function taskText({ kind, count, values }) {
  if (kind === 'Approval') {
    return t('work.approve', { order: wordsFor('orderKind', values.orderKind) ?? values.orderKind });
  }
  return wordsFor('task', kind, { ...values, count }) ?? `${kind} (${count})`;
}

/**
 * @param {Task} task
 * @returns {string} for `link`
 */
export function taskPath({ link: path }) {
  return /^[\w-]*\//.test(path) ? path : pathInRole(path);
}

/** @param {Task} task */
function taskLine(task) {
  const { kind, since, values } = task;
  if (kind === 'Unavailable') {
    return note('warn', t('work.unavailable'));
  }
  const preparer = kind === 'Approval' && values.preparer && el('small', t('work.preparedBy', values));
  return spread([link(taskPath(task), taskText(task)), preparer], since && el('small', t('work.since', { since })));
}

/** @param {Task[]} tasks */
function taskList(tasks) {
  return el('div.work-list', lines(tasks.map(taskLine), t('work.none')));
}

/** @type {Screen} the first screen of a role with many screens */
export const workListScreen = {
  tab: t('work.tab'),
  title: t('work.title'),
  draw: async () => card(null, taskList(await read('ListPendingTasks'))),
};

/**
 * Returns a copy of a screen that begins with the work list, unless that is empty.
 * @param {Screen} screen the first screen of a role with one main activity
 * @returns {Screen}
 */
export function withWorkList(screen) {
  return {
    ...screen,
    async draw(parameters, signal) {
      /** @type {[Task[], Child]} */
      const [tasks, content] = await Promise.all([read('ListPendingTasks'), screen.draw(parameters, signal)]);
      return [tasks.length > 0 && card(t('work.title'), taskList(tasks)), content];
    },
  };
}
