// Paying out: the officer closes a period, gives its file to the bank, and reads in the bank's statement.
/** @import { Content, Debt, PayoutOverview, Period } from '../types.js' */
import { card, download, el, lines, note } from '../../parts.js';
import { redraw, saveAndRedraw } from '../router.js';
import { formatEuros } from '../common/amounts.js';
import { fileToBase64 } from '../common/base64.js';
import { formatDay } from '../common/format.js';
import { buttons, form, inputField } from '../common/forms.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { sum } from '../common/sum.js';
import { badge, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { bankAccountForm } from './bank-account.js';

/** @returns {Promise<Content>} */
export async function drawPayouts() {
  const overview = await ask('payouts');
  const filesCard = card(t('payouts.files'), lines(overview.periods.map(periodLine)));
  return [
    overview.owed.filter((debt) => debt.suspended).map(suspendedCard),
    overview.owed.filter(hasComeBack).map(returnedCard),
    el('div.halves', openPeriodCard(overview), el('div', filesCard, statementCard())),
  ];
}

/**
 * A debt is also held while its shop is suspended, and after its dossier has been erased, which leaves no name.
 * @param {Debt} debt
 */
function hasComeBack({ held, suspended, name }) {
  return held && !suspended && name !== '';
}

/** @param {Debt} debt */
function suspendedCard({ name, cents, payee, dossier }) {
  return card(
    t('payouts.suspended', { name, amount: formatEuros(cents) }),
    buttons({
      label: t('payouts.admitAgain'),
      run: () => saveAndRedraw('admit', { scheme: payee.scheme, shop: dossier, admitted: true }),
    }),
  );
}

/** @param {Debt} debt */
function returnedCard({ name, cents, dossier, iban }) {
  return card(
    t('payouts.returnedTitle', { name }),
    el('p', t('payouts.checkAccount', { amount: formatEuros(cents) })),
    bankAccountForm(dossier, iban),
  );
}

/** @param {PayoutOverview} overview */
function openPeriodCard({ period, begun, owed }) {
  const payable = owed.filter((debt) => !debt.held);
  const transfers = payable.filter((debt) => debt.cents > 0); // a negative debt waits for later sales
  const total = begun + sum(transfers.map((debt) => debt.cents));
  const close = {
    label: t('payouts.close'),
    run: () => saveAndRedraw('closePeriod', { period }, t('payouts.closed')),
  };
  return card(
    t('payouts.openPeriod', { period }),
    el('p.figure', formatEuros(total)),
    lines(payable.map(debtLine)),
    total > 0 && form(el('p.soft', t('payouts.deadline')), close),
  );
}

/** @param {Debt} debt */
function debtLine({ name, payee, cents }) {
  return spread([name, el('small', offerOf(payee.scheme).title)], el('b', formatEuros(cents)));
}

/** @param {Period} closed */
function periodLine({ period, execution, cents, transfers, open, returned }) {
  const title = [t('payouts.period', { period }), el('small', formatDay(execution))];
  const isUnknownToBank = open === transfers;
  const downloadFile = async () => download(`pain.001-${period}.xml`, await ask('paymentFile', { period }));
  return [
    spread(title, el('b', formatEuros(cents))),
    open > 0 ? badge('warn', t('payouts.open', { count: open })) : badge('good', t('payouts.done')),
    ' ',
    returned > 0 && badge('bad', t('payouts.returned', { count: returned })),
    isUnknownToBank && buttons({ label: t('payouts.download'), run: downloadFile }),
  ];
}

function statementCard() {
  const field = inputField(t('payouts.statementFile'), 'file', { type: 'file', accept: '.xml' });
  return card(
    t('payouts.statement'),
    form(field, { label: t('payouts.read'), run: (_, { file }) => readStatement(file) }),
  );
}

/** @param {File} statement */
async function readStatement(statement) {
  const { doubtful, ...counts } = await ask('readStatement', { file: await fileToBase64(statement) });
  await redraw([
    t('payouts.reconciled', counts),
    doubtful.length > 0 && note('bad', t('payouts.doubtful'), doubtful.join(', ')),
  ]);
}
