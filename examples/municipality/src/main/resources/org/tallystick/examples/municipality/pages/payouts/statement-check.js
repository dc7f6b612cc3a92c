// Lets the auditor reconcile the approved payouts with a bank statement obtained directly from the bank.
/** @import { Child } from '../../parts.js' */
/** @import { Payout } from './rows.js' */
import {
  card,
  el,
  fileToBase64,
  form,
  formatList,
  formatMoney,
  inputField,
  lines,
  note,
  read,
  wordsFor,
} from '../kit/kit.js';
import { nameOf } from './rows.js';
import { t } from './texts.js';

/** @typedef {{matter: string, payout?: Payout}} Discrepancy */

/** @returns {HTMLElement} */
export function statementCheckCard() {
  const field = inputField(t('check.field'), 'file', { type: 'file', accept: '.xml,.zip' });
  return card(
    t('check.title'),
    el('p', t('check.explained')),
    form(field, {
      label: t('check.run'),
      run: async (_, { file }) => outcome(await read('CheckStatement', { file: await fileToBase64(file) })),
    }),
  );
}

/**
 * @param {{periods: number[], asOrdered: number, amountOnly: number, discrepancies: Discrepancy[]}} check
 * @returns {Child}
 */
function outcome({ periods, asOrdered, amountOnly, discrepancies }) {
  if (periods.length === 0) {
    return note('warn', t('check.noPeriod'));
  }
  return [
    discrepancies.length > 0 && note('bad', lines(discrepancies.map(discrepancyLine))),
    el('p', t('check.asOrdered', { periods: formatList(periods.map(String)), asOrdered })),
    amountOnly > 0 && note('warn', t('check.amountOnly', { amountOnly })),
  ];
}

/** @param {Discrepancy} discrepancy */
function discrepancyLine({ matter, payout }) {
  return [
    payout && el('b', `${nameOf(payout.creditor)}, ${formatMoney(payout.cents)}: `),
    matter === 'NOT_SHOWN' || matter === 'RETURN_NOT_SHOWN'
      ? t(`check.${matter}`)
      : wordsFor('note', `payouts.task.${matter}`),
  ];
}
