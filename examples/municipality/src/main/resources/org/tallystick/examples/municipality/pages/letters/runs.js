// The letters that are due, and who has printed which.
/** @import { Child } from '../../parts.js' */
/** @import { FormAction } from '../kit/forms.js' */
import {
  badge,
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
  showForPrinting,
  write,
} from '../kit/kit.js';
import { languageField, printAction } from './printing.js';
import { noticeSheets } from './sheets.js';
import { t } from './texts.js';

/** @typedef {{household: string, used?: string, isEarly: boolean}} SeenCode */

/**
 * As `LetterOperations.RunView`.
 * @typedef {object} RunView
 * @property {string} run
 * @property {string} printed
 * @property {{name: string}} printer
 * @property {number} letters
 * @property {SeenCode[]} seen
 * @property {{name: string}} [notifier]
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

/** Offers the first batch of letters that are due. */
async function dueCard() {
  let due = await read('FindDueLetters', { after: 0 });
  while (due.letters.length === 0 && due.next) {
    due = await read('FindDueLetters', { after: due.next });
  }
  const count = due.letters.length;
  return card(
    t('letters.due'),
    count === 0 ? el('p', t('letters.noneDue')) : el('p.lead', t('letters.count', { count })),
    count > 0 && [el('p', t('letters.how')), form(languageField(), printAction(t('letters.prepare'), due.letters))],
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
  const { printer, seen, notifier } = view;
  const early = seen.filter(({ isEarly }) => isEarly).length;
  return [
    el('b', t('runs.letters', { count: view.letters, name: printer.name })),
    el('small', t('runs.printed', { at: view.printed })),
    early > 0 && badge('bad', t('runs.early', { count: early })),
    seen.length > 0 && [
      notifier ? el('small', t('runs.notified', { name: notifier.name })) : badge('warn', t('runs.notNotified')),
      el('details', el('summary', t('runs.seen', { count: seen.length })), lines(seen.map(seenLine))),
    ],
    view.mayNotify && noticeForm(view.run),
  ];
}

/** @param {SeenCode} code */
function seenLine({ household, used, isEarly }) {
  const name = t('runs.family', { id: household.slice(0, SHOWN_OF_ID) });
  const use = used ? t('runs.used', { at: formatMoment(used) }) : t('runs.unused');
  return [link(pathInRole('journal', { dossier: household }), name), ' ', isEarly ? badge('bad', use) : use];
}

/** @param {string} run */
function noticeForm(run) {
  /** @type {FormAction} */
  const action = {
    label: t('runs.notify'),
    async run({ language }) {
      showForPrinting(noticeSheets(await write('OpenNotices', { run }), language === 'en' ? 'en' : 'nl'));
      return null;
    },
  };
  return form(languageField(), action);
}
