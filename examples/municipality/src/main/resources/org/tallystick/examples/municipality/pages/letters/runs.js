// The letters that are due, and who has printed which.
/** @import { Child } from '../../parts.js' */
/** @import { FormAction } from '../kit/forms.js' */
/** @import { Language } from '../kit/language.js' */
import {
  badge,
  buttons,
  card,
  el,
  form,
  formatMoment,
  lines,
  link,
  linkButton,
  pathInRole,
  read,
  row,
  saveAndRedraw,
  selectField,
  showForPrinting,
  write,
} from '../kit/kit.js';
import { decisionSheets, noticeSheets } from './sheets.js';
import { t } from './texts.js';

/** @typedef {{household: string, used?: string, isEarly: boolean}} SeenCode */

/**
 * As `LetterOperations.RunView`.
 * @typedef {object} RunView
 * @property {string} run
 * @property {string} prepared
 * @property {{name: string}} printer
 * @property {number} letters
 * @property {string} [opened]
 * @property {SeenCode[]} seen
 * @property {{name: string}} [notifier]
 * @property {boolean} mayOpen
 * @property {boolean} mayNotify
 */

const SHOWN_OF_ID = 8;

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export function drawLetters(parameters) {
  return Promise.all([dueCard(), drawRuns(parameters)]);
}

/** Offers the first page of households that has letters due. */
async function dueCard() {
  let after = 0;
  let due = await read('CountDueLetters', { after });
  while (due.count === 0 && due.next) {
    after = due.next;
    due = await read('CountDueLetters', { after });
  }
  const prepare = { label: t('letters.prepare'), run: () => saveAndRedraw('PrepareDueLetters', { after }) };
  return card(
    t('letters.due'),
    due.count === 0 ? el('p', t('letters.noneDue')) : el('p.lead', t('letters.count', { count: due.count })),
    due.count > 0 && [el('p', t('letters.how')), buttons(prepare)],
  );
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawRuns({ before = '0' }) {
  const { runs, next } = await read('ListPrintRuns', { before });
  return card(
    t('runs.title'),
    lines(runs.map(runLine), t('runs.none')),
    next && row(linkButton(pathInRole('letters', { before: next }), t('runs.older'))),
  );
}

/** @param {RunView} view */
function runLine(view) {
  const { printer, opened, seen, notifier } = view;
  const early = seen.filter(({ isEarly }) => isEarly).length;
  return [
    el('b', t('runs.letters', { count: view.letters, name: printer.name })),
    el('small', opened ? t('runs.opened', { at: opened }) : t('runs.notOpened', { at: view.prepared })),
    early > 0 && badge('bad', t('runs.early', { count: early })),
    seen.length > 0 && [
      notifier ? el('small', t('runs.notified', { name: notifier.name })) : badge('warn', t('runs.notNotified')),
      el('details', el('summary', t('runs.seen', { count: seen.length })), lines(seen.map(seenLine))),
    ],
    view.mayOpen && printForm(t('runs.open'), 'OpenLetters', view.run, decisionSheets),
    view.mayNotify && printForm(t('runs.notify'), 'OpenNotices', view.run, noticeSheets),
  ];
}

/** @param {SeenCode} code */
function seenLine({ household, used, isEarly }) {
  const name = t('runs.family', { id: household.slice(0, SHOWN_OF_ID) });
  const use = used ? t('runs.used', { at: formatMoment(used) }) : t('runs.unused');
  return [link(pathInRole('journal', { dossier: household }), name), ' ', isEarly ? badge('bad', use) : use];
}

/**
 * @param {string} label
 * @param {string} operation
 * @param {string} run
 * @param {(letters: any[], language: Language) => HTMLElement[] | Promise<HTMLElement[]>} toSheets
 */
function printForm(label, operation, run, toSheets) {
  /** @type {FormAction} */
  const action = {
    label,
    async run({ language }) {
      showForPrinting(await toSheets(await write(operation, { run }), language === 'en' ? 'en' : 'nl'));
      return null;
    },
  };
  const field = selectField(t('runs.language'), 'language', { nl: 'Nederlands', en: 'English' });
  return form(field, action);
}
