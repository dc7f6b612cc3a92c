/** @import { Offer, Quantity } from '../../main/resources/org/tallystick/examples/municipality/pages/common/town.js' */
import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { renderLetter } from '#kit/paper.js';
import '../../main/resources/org/tallystick/examples/municipality/pages/letters/sheets.js';

/** An element of which only the text is kept. */
class Node {
  classList = { add() {} };
  text = '';

  setAttribute() {}

  /** @param {(Node | string)[]} children */
  replaceChildren(...children) {
    this.text = children.map((child) => (child instanceof Node ? child.text : child)).join('\n');
  }
}
Object.assign(globalThis, { Node, document: { createElement: () => new Node() } });

/**
 * @param {number} units
 * @returns {Quantity}
 */
function cents(units) {
  return { measure: 'MONEY', units };
}

/** @type {Omit<Offer, 'title'>} */
const OFFER = {
  form: 'BUDGET',
  amount: cents(30_000),
  olderAmount: cents(30_000),
  minAge: 4,
  maxAge: 17,
  fullIncome: 120,
  maxIncome: 120,
  trades: [],
};

/**
 * The English letter to a parent who has had a code before.
 * @param {Record<string, number>} centsByScheme
 * @returns {Promise<string>}
 */
async function letterAbout(centsByScheme) {
  const rights = Object.entries(centsByScheme).map(([title, units]) => ({
    member: 'Zoë',
    offer: { ...OFFER, title },
    granted: cents(units),
    first: '2027-01-01',
    last: '2027-12-31',
  }));
  const decision = {
    clientNumber: '7',
    name: 'Ö. Bakker',
    date: '2027-02-01',
    lastDayToObject: '2027-03-15',
    income: 100,
    rights,
  };
  const postal = { template: 'decision', recipient: ['Ö. Bakker', 'Dijk 1'], values: decision, codes: [] };
  return Reflect.get(Object(await renderLetter(postal, 'en')), 'text');
}

test('a right that was emptied is called withdrawn, beside those that stay', async () => {
  const text = await letterAbout({ Sport: 30_000, Music: 0 });

  assert.match(text, /Zoë: €300\.00 \(Sport\)/);
  assert.match(text, /Zoë: withdrawn \(Music\)/);
  assert.doesNotMatch(text, /€0\.00|you get this credit|Music is for/);
});

test('a letter that only withdraws promises no credit, and says how to object', async () => {
  const text = await letterAbout({ Music: 0 });

  assert.match(text, /Decision: your credit is withdrawn/);
  assert.match(text, /15 March 2027/);
  assert.doesNotMatch(text, /you get|on your phone/);
});
