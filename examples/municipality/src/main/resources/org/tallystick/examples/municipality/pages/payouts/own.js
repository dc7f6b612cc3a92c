// The payout view for a shop or parent: the account, outstanding amounts and each transfer.
/** @import { Child } from '../../parts.js' */
/** @import { Creditor, Owed, Payout } from './rows.js' */
import { town } from '../common/town.js';
import {
  card,
  confirmation,
  disclosure,
  el,
  form,
  formatDay,
  formatMoney,
  note,
  read,
  saveAndRedraw,
  spread,
} from '../kit/kit.js';
import { printedIban, settlementBadge } from './rows.js';
import { t } from './texts.js';

/** @typedef {{payout: Payout, closed: string, isReported: boolean}} OwnPayout */

/** @returns {Promise<Child>} */
export async function drawOwnPayouts() {
  /** @type {{creditor: Creditor, changed?: string, owed: Owed[], payouts: OwnPayout[]}} */
  const { creditor, changed, owed, payouts } = await read('OwnPayouts', {});
  return [
    changed && note('warn', t('own.changed', { changed, help: town.help })),
    card(
      t('own.account'),
      creditor.iban
        ? el('p', el('b.iban', printedIban(creditor.iban)), el('span.holder', creditor.holder))
        : el('p', t('own.noAccount')),
    ),
    owed.length > 0 && card(t('own.open'), owed.map(balance)),
    card(t('own.transfers'), payouts.length > 0 ? payouts.map(transfer) : el('p.soft', t('own.none'))),
  ];
}

/** @param {Owed} line */
function balance({ title, payable, repayable, hold }) {
  const text = payable > 0 ? t('own.gets', { title, cents: payable }) : t('own.owes', { title, cents: repayable });
  return el(
    'p',
    text,
    hold && hold !== 'IN_PERIOD' && [' ', el('b', t(`hold.${hold}`), '. '), t('own.held', { help: town.help })],
  );
}

/** @param {OwnPayout} own */
function transfer({ payout: { id, title, cents, settlement, creditor, reference }, closed, isReported }) {
  const report = { label: t('own.report'), run: () => saveAndRedraw('ReportNotReceived', { payout: id }) };
  return el(
    'div.transfer',
    spread(el('b', formatMoney(cents)), settlementBadge(settlement)),
    el('div', `${formatDay(closed)}, ${title}`),
    el('small', el('span.iban', printedIban(creditor.iban)), el('span.holder', reference)),
    isReported
      ? note('warn', t('own.reported', { help: town.help }))
      : settlement === 'DEBITED' && disclosure(t('own.notReceived'), form(confirmation(t('own.looked')), report)),
  );
}
