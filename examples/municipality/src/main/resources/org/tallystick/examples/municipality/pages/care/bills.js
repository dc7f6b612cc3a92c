// Care billing: what the care organisation can bill, and the lines that the insurer has received.
/** @import { Child } from '../../parts.js' */
/** @import { CareParty } from './types.js' */
import {
  badge,
  card,
  dataTable,
  el,
  form,
  formatMonth,
  keyFigures,
  link,
  note,
  pathInRole,
  read,
  saveAndRedraw,
  session,
  signFreshStatement,
} from '../kit/kit.js';
import { formatHours } from './hours.js';
import { t } from './texts.js';

/**
 * @typedef {object} CareProposal
 * @property {string} agreement
 * @property {CareParty} insurer
 * @property {number} ready
 * @property {number} minimum
 * @property {{period: string, cases: string[], items: {hundredths: number}[]}} [entry]
 */

/** @typedef {{phones: number, hasDeskCode: boolean, isRedirected: boolean}} KeyHistory */
/** @typedef {'indicated' | 'extra' | 'quarters' | 'unsigned' | 'before'} HoursField */
/** @typedef {Record<HoursField, number> & {insured: string, due: string, keys: KeyHistory, isContested: boolean}} Line */
/** @typedef {{agreement: string, period: string}} BilledPeriod */
/** @typedef {{supplier: CareParty, at: string, lines: Line[], toCredit?: BilledPeriod}} ReceivedBill */

const HUNDREDTHS_A_QUARTER = 25;

/** @returns {Promise<Child>} */
export async function drawBills() {
  /** @type {[CareProposal[], ReceivedBill[]]} */
  const [proposals, received] = await Promise.all([
    read('CareToBill'),
    read('ReceivedCare').catch((error) => (error.reason === 'NotAllowed' ? [] : Promise.reject(error))),
  ]);
  return [
    el('p', t('bill.hint')),
    proposals.map(proposalCard),
    received.map(receivedCard),
    proposals.length + received.length === 0 && el('p.soft', t('bill.none')),
  ];
}

/** @param {CareProposal} proposal */
function proposalCard({ agreement, insurer, ready, minimum, entry }) {
  if (!entry) {
    const figures = keyFigures([t('bill.ready'), ready], [t('bill.minimum'), minimum]);
    return card(insurer.name, figures, ready > 0 && note('warn', t('bill.tooFew')));
  }
  const run = async () => {
    const signed = await signFreshStatement(session.client, 'agreement', 'WorkList', { entries: [entry] });
    const path = pathInRole('period', { agreement, period: entry.period });
    return saveAndRedraw('PrepareCareBill', { signed }, t('bill.prepared'), path);
  };
  const hours = formatHours(entry.items[0].hundredths / HUNDREDTHS_A_QUARTER);
  const figures = keyFigures([t('bill.ready'), entry.cases.length], [t('bill.hours'), hours]);
  return card(insurer.name, form(figures, { label: t('bill.prepare'), run }));
}

/** @param {KeyHistory} keys */
function keysText({ phones, hasDeskCode, isRedirected }) {
  return [t('bill.phones', { count: phones }), hasDeskCode && t('bill.deskCode'), isRedirected && t('bill.redirected')]
    .filter(Boolean)
    .join(', ');
}

/** @param {Line} line */
function keysBadge({ keys, isContested }) {
  if (isContested) {
    return badge('bad', t('bill.contested'));
  }
  return keys.phones > 1 || keys.hasDeskCode || keys.isRedirected ? badge('warn', keysText(keys)) : keysText(keys);
}

/** @param {BilledPeriod} billed */
function creditNote({ agreement, period }) {
  return [
    note('warn', t('bill.toCredit')),
    el('p', link(pathInRole('period', { agreement, period }), t('bill.openWork'))),
  ];
}

/** @param {ReceivedBill} bill */
function receivedCard({ supplier, at, lines, toCredit }) {
  /** @type {(title: string, field: HoursField) => import('../kit/kit.js').Column<Line>} */
  const hours = (title, field) => ({
    title,
    numeric: true,
    value: (line) => line[field],
    show: (line) => formatHours(line[field]),
  });
  const name = t('bill.received', { supplier: supplier.name, at });
  return card(
    name,
    toCredit && creditNote(toCredit),
    dataTable({
      name,
      rows: lines,
      columns: [
        { title: t('bill.insured'), value: ({ insured }) => insured },
        { title: t('bill.due'), value: ({ due }) => due, show: ({ due }) => formatMonth(due) },
        hours(t('new.indication'), 'indicated'),
        hours(t('hours.extra'), 'extra'),
        hours(t('hours.received'), 'quarters'),
        hours(t('bill.unsigned'), 'unsigned'),
        hours(t('bill.before'), 'before'),
        { title: t('bill.keys'), value: ({ keys }) => keysText(keys), show: keysBadge },
      ],
    }),
  );
}
