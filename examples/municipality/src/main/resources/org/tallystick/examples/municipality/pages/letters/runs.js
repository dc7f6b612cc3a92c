// The letters that are due, and those that were sent.
/** @import { Child } from '../../parts.js' */
/** @import { FormAction } from '../kit/forms.js' */
/** @import { Summary } from '../kit/orders.js' */
import {
  badge,
  card,
  el,
  form,
  formatList,
  lines,
  link,
  linkButton,
  note,
  pathInRole,
  read,
  redraw,
  row,
  selectField,
  waitsForColleague,
  write,
} from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{household: string, parent: string}} LetterAddressee */
/** @typedef {{at: string, order?: Summary, letters: number, codes: number, isAtDesk: boolean}} RunView */

/** @returns {HTMLElement} */
export function languageField() {
  return selectField(t('runs.language'), 'language', { NL: 'Nederlands', EN: 'English' });
}

/**
 * The action of a form with a `languageField`.
 * @param {string} label
 * @param {LetterAddressee[]} wishes
 * @returns {FormAction}
 */
export function sendAction(label, wishes) {
  /** @param {Record<string, string>} values */
  async function run({ language }) {
    const letters = wishes.map(({ household, parent }) => ({ household, parent }));
    /** @type {{withheld: string[]}} */
    const { withheld } = await write('PrepareLetters', { letters, language });
    const warning = withheld.length > 0 && note('bad', t('letters.withheld', { names: formatList(withheld) }));
    await redraw(el('div.note.warn', waitsForColleague().textContent, ' ', t('letters.afterApproval'), warning));
    return null;
  }
  return { label, run };
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export function drawLetters(parameters) {
  return Promise.all([dueCard(parameters), drawRuns(parameters)]);
}

/**
 * Offers the next batch of letters that are due.
 * @param {Record<string, string>} parameters
 */
async function dueCard({ after = '0' }) {
  let due = await read('FindDueLetters', { after });
  while (due.letters.length === 0 && due.next) {
    due = await read('FindDueLetters', { after: due.next });
  }
  const count = due.letters.length;
  return card(
    t('letters.due'),
    count === 0 ? el('p', t('letters.noneDue')) : el('p.lead', t('letters.count', { count })),
    count > 0 && [el('p', t('letters.how')), form(languageField(), sendAction(t('letters.prepare'), due.letters))],
    due.next && row(linkButton(pathInRole('letters', { after: due.next }), t('letters.next'))),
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
function runLine({ at, order, letters, codes, isAtDesk }) {
  const signers = { preparer: order?.preparer?.staff.name ?? '', approver: order?.approver?.staff.name ?? '' };
  return [
    el('b', t('runs.letters', { count: letters, codes })),
    ' ',
    isAtDesk && badge('warn', t('runs.atDesk')),
    el('small', t('runs.made', { at })),
    order && el('p', link(pathInRole('order', { id: order.order }), t('runs.by', signers))),
  ];
}
