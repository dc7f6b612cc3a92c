import assert from 'node:assert/strict';
import { test } from 'node:test';
import { agreesWithLedger } from '../../main/resources/org/tallystick/examples/municipality/pages/invoices/comparison.js';

const ID = { supplier: { name: 'rivierstad' }, year: 2027, number: 12 };

const ROW = {
  client: { name: 'waterdam' },
  issued: '2027-04-02',
  payBy: '2027-05-02',
  firstDay: '2027-03-01',
  lastDay: '2027-03-31',
  works: [{ priced: [{ item: { hundredths: '150' }, price: '1000', amount: '1500' }] }],
  net: '1500',
  tax: '315',
};

/** @param {string} name */
function trader(name) {
  return { name, registration: `number of ${name}`, vatNumber: '', iban: `account of ${name}` };
}

/** @returns {any} */
function shown() {
  return {
    number: '2027-00012',
    dates: { issued: '2027-04-02', due: '2027-05-02', first: '2027-03-01', last: '2027-03-31' },
    seller: trader('rivierstad'),
    buyer: trader('waterdam'),
    lines: [{ hundredths: 150, price: 1000, amount: 1500 }],
    net: 1500,
    vat: 315,
  };
}

/** @type {(table: string, key: any) => any} */
function provenRow(table, key) {
  if (table === 'invoices') {
    return ROW;
  }
  const { registration, ...others } = trader(key.party.name);
  return { particulars: { ...others, number: registration } };
}

test('an invoice agrees with the rows from which it was made', () => {
  assert.ok(agreesWithLedger(ID, shown(), provenRow));
});

test('any other number, date, party, line or total is noticed', () => {
  /** @type {((invoice: any) => unknown)[]} */
  const changes = [
    (invoice) => Object.assign(invoice, { number: '2027-00013' }),
    (invoice) => Object.assign(invoice, { credits: '2027-00001' }),
    (invoice) => Object.assign(invoice, { vat: 316 }),
    (invoice) => Object.assign(invoice.dates, { due: '2027-04-03' }),
    (invoice) => Object.assign(invoice.seller, { iban: 'account of a thief' }),
    (invoice) => Object.assign(invoice.buyer, { name: 'zandvliet' }),
    (invoice) => Object.assign(invoice.lines[0], { hundredths: 151 }),
    (invoice) => invoice.lines.push(invoice.lines[0]),
  ];
  for (const change of changes) {
    const invoice = shown();
    change(invoice);
    assert.equal(agreesWithLedger(ID, invoice, provenRow), false, String(change));
  }
});

test('a proof that leaves out the invoice or the particulars confirms nothing', () => {
  for (const missing of ['invoices', 'profiles']) {
    /** @type {(table: string, key: any) => any} */
    const partly = (table, key) => (table === missing ? undefined : provenRow(table, key));
    assert.equal(agreesWithLedger(ID, shown(), partly), false);
  }
});
