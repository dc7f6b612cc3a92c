// Renders an invoice or credit note as an A4 page, from the same document that the XML is generated from.
/** @import { Child } from '../../parts.js' */
import { el, formatDay, formatMoney, formatNumber, letter } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * @typedef {object} Trader
 * @property {string} name
 * @property {string} street
 * @property {string} postcode
 * @property {string} town
 * @property {'OIN' | 'KVK'} register
 * @property {string} registration
 * @property {string} vatNumber
 * @property {string} iban
 */

/**
 * @typedef {object} Item
 * @property {string} name
 * @property {'HUR' | 'DAY' | 'KMT' | 'C62'} unit
 * @property {number} hundredths
 * @property {number} price
 * @property {number} rounding
 * @property {number} amount
 */

/**
 * @typedef {object} InvoiceDocument
 * @property {string} number
 * @property {string} paymentReference
 * @property {string} [credits] for a credit note, the number of its invoice
 * @property {{issued: string, due: string, first: string, last: string}} dates
 * @property {Trader} seller
 * @property {Trader} buyer
 * @property {{agreement: string, version: number, title: string, routing: string, booking: string}} references
 * @property {Item[]} lines
 * @property {{category: 'S' | 'Z' | 'E' | 'AE' | 'O', basisPoints: number, reason: string}} tax
 * @property {number} net
 * @property {number} vat
 */

/**
 * @param {InvoiceDocument} invoice
 * @param {boolean} isOwn whether this organisation is the seller
 * @returns {HTMLElement}
 */
export function invoiceSheet(invoice, isOwn) {
  const { number, credits, dates, seller, buyer } = invoice;
  const heading = {
    sender: [seller.name, `${seller.street}, ${seller.postcode} ${seller.town}`, numbersOf(seller, invoice)],
    recipient: [buyer.name, buyer.street, `${buyer.postcode} ${buyer.town}`],
    references: [
      [t('sheet.number'), number],
      [t('sheet.issued'), formatDay(dates.issued)],
      credits ? [t('sheet.credits'), credits] : [t('sheet.due'), formatDay(dates.due)],
    ],
    subject: `${t(credits ? 'sheet.creditNote' : 'sheet.invoice')} ${number}`,
    isThirdParty: !isOwn,
  };
  const sheet = letter(
    heading,
    references(invoice),
    linesTable(invoice.lines),
    el('div.invoice-end', totals(invoice), payment(invoice)),
  );
  sheet.classList.add('invoice-sheet');
  return sheet;
}

/**
 * An invoice outside the scope of VAT shows no VAT numbers.
 * @param {Trader} trader
 * @param {InvoiceDocument} invoice
 */
function numbersOf({ register, registration, vatNumber }, { tax }) {
  const registered = `${t(`register.${register}`)}\u00a0${registration}`;
  return vatNumber && tax.category !== 'O' ? `${registered} · ${t('sheet.vatNumber')}\u00a0${vatNumber}` : registered;
}

/** @param {Child[][]} pairs those without a value are left out */
function definitions(pairs) {
  return pairs.filter(([, value]) => value).map(([name, value]) => [el('dt', name), el('dd', value)]);
}

/** @param {InvoiceDocument} invoice */
function references(invoice) {
  const { agreement, version, title, routing, booking } = invoice.references;
  const pairs = [
    [t('sheet.agreement'), t('sheet.titleAndVersion', { title, version })],
    [t('sheet.contractNumber'), el('span.invoice-id', agreement)],
    [t('sheet.period'), t('sheet.fromTo', { first: invoice.dates.first, last: invoice.dates.last })],
    [t('sheet.routing'), routing],
    [t('sheet.booking'), booking],
    [t('sheet.yourNumbers'), numbersOf(invoice.buyer, invoice)],
  ];
  return el('dl.invoice-references', definitions(pairs));
}

/** @param {Item[]} items */
function linesTable(items) {
  const titles = [t('sheet.description'), t('sheet.quantity'), t('sheet.price'), t('sheet.amount')];
  const head = titles.map((title) => el('th', { scope: 'col' }, title));
  const rows = items.map(({ name, unit, hundredths, price, rounding, amount }) => {
    const cells = [
      [name, rounding !== 0 && el('small', ' ', t('sheet.rounding', { rounding }))],
      t(`unitCode.${unit}`, { quantity: formatNumber(hundredths / 100) }),
      formatMoney(price),
      formatMoney(amount),
    ];
    return el(
      'tr',
      cells.map((cell, column) => el('td', { 'data-head': titles[column] }, el('div', cell))),
    );
  });
  return el('table.invoice-lines', el('thead', el('tr', head)), el('tbody', rows));
}

/** @param {InvoiceDocument} invoice */
function totals({ credits, tax, net, vat }) {
  const vatName = t(`vatLine.${tax.category}`, { percent: formatNumber(tax.basisPoints / 100) });
  const pairs = [
    [t('sheet.net'), formatMoney(net)],
    [vatName, formatMoney(vat)],
    [t(credits ? 'sheet.toCredit' : 'sheet.toPay'), formatMoney(net + vat)],
  ];
  const hasReason = ['E', 'O'].includes(tax.category) && tax.reason;
  return [el('dl.invoice-totals', definitions(pairs)), hasReason && el('p', t('sheet.noVat', { reason: tax.reason }))];
}

/** @param {InvoiceDocument} invoice */
function payment({ paymentReference: reference, credits = '', dates, seller, buyer }) {
  const { name, iban } = credits ? buyer : seller;
  const values = { reference, credits, name, due: dates.due, iban: iban.replace(/.{4}(?=.)/g, '$&\u00a0') };
  return [el('p', t(credits ? 'sheet.refund' : 'sheet.pay', values)), el('p.soft', t('sheet.accepted'))];
}
