// Tests the block explorer's Dutch labels, units, names and numbers.
import assert from 'node:assert/strict';
import test from 'node:test';

Object.defineProperty(globalThis, 'navigator', { value: { language: 'nl' } });
Object.defineProperty(globalThis, 'localStorage', { value: {} });
const { accountName, forgetNames, lookUpNames, mainRole } = await import('#gateway/js/page/account-names.js');
const { finalityCounts } = await import('#gateway/js/page/activity.js');
const { assetOf } = await import('#gateway/js/client/assets.js');
const { quantity } = await import('#gateway/js/page/formats.js');
const { inRecord, title, withShownUnit } = await import('#gateway/js/page/labels.js');
const { forgetAssets, lookUpAssetsIn, session } = await import('#gateway/js/page/session.js');

/** @type {any} */
const SCHEMA = {
  queries: [{ name: 'Last' }],
  types: { Pay: [{ name: 'amount', type: 'amount', unit: 'EUR/100' }], AmountBelowZero: [{ type: 'amount' }] },
  labels: {
    en: { 'Pay.amount': 'price' },
    nl: { Pay: 'Betaal {amount}.', pay: 'betalen', amount: 'bedrag', 'Tip.amount': 'fooi', Last: 'Nu', uses: 'keer' },
  },
};

test('a title is the label of the field, the word for its name, or else that name', () => {
  const paths = ['Tip.amount', 'Pay.amount', 'Pay', 'Last', 'Signed<Pay>.signer', 'Pay.toString'];
  const titles = paths.map((path) => title(SCHEMA, path));
  assert.deepEqual(titles, ['Fooi', 'Bedrag', 'Betalen', 'Nu', 'Ondertekend door', 'To string']);
});

test('a unit follows the enum of its record, and is never guessed', () => {
  const type = { type: 'amount', unit: 'terms.measure: MONEY=EUR/100, USES=uses' };
  assert.equal(inRecord(type, { terms: { measure: 'MONEY' } }).unit, 'EUR/100');
  assert.equal(withShownUnit(SCHEMA, inRecord(type, { terms: { measure: 'USES' } })).unit, 'keer');
  assert.equal(withShownUnit(SCHEMA, type).unit, undefined);
});

const EURO = assetOf('e'.repeat(64), { issuer: 'a'.repeat(64), symbol: 'EUR', decimals: 2 });

test('an asset parses and formats whole tokens, and never rounds', () => {
  assert.deepEqual(['12.50', '12.5 EUR', '12', '0.05'].map(EURO.parse), ['1250', '1250', '1200', '5']);
  assert.deepEqual(['1250', 5, 0n].map(EURO.format), ['12.50 EUR', '0.05 EUR', '0.00 EUR']);
  for (const text of ['12.505', '1,50', '-1', '', '12 USD', 12.5]) {
    assert.throws(() => EURO.parse(/** @type {string} */ (text)), { reason: 'MALFORMED' });
  }
  assert.throws(() => EURO.format('12.50'), { reason: 'MALFORMED' });
});

test('an amount of a token has decimals only if they are proven', async () => {
  const type = { name: 'price', type: 'amount', unit: '{currency}' };
  const offer = { currency: EURO.id, price: '1250' };
  const client = {
    contracts: new Map([['token', { types: { Offer: [type] } }]]),
    query: async () => ({ ...EURO, decimals: 6 }),
    asset: () => /** @type {Promise<unknown>} */ (Promise.reject(new Error('no proof'))),
  };
  Object.assign(session, { client });
  const shown = async () => lookUpAssetsIn(offer).then(() => quantity(inRecord(type, offer), offer.price));

  assert.equal(await shown(), '1.250 eenheden');
  client.asset = async () => EURO;
  assert.equal(await shown(), '12,50 EUR');
  forgetAssets();
});

test('an amount outside a record takes the unit that all others share', () => {
  const bare = { type: 'amount', unit: undefined };
  assert.equal(withShownUnit(SCHEMA, bare).unit, 'EUR/100');
  assert.equal(withShownUnit({ ...SCHEMA, types: { ...SCHEMA.types, Tip: [bare] } }, bare).unit, undefined);
});

test('the main role is active, and more than reading', () => {
  const rows = [['reader'], ['issuer', '2020-01-01T00:00:00Z'], ['clerk']].map(([role, until]) => ({
    key: { role },
    value: { until },
  }));
  assert.equal(mainRole(rows, '2026-01-01T00:00:00Z'), 'clerk');
});

test('an account is named by what the ledger knows, and an application cannot rename an office', async () => {
  /** @type {Record<string, unknown>} */
  const answers = {
    '/v1/accounts/clerk': { organisation: 'Gemeente' },
    '/v1/accounts/family': { organisation: 'Gemeente' },
    '/v1/contracts/access/rows/holders key.account:eq:clerk': { rows: [{ key: { role: 'clerk' }, value: {} }] },
    '/v1/contracts/approvals/rows/enrolments key.account:eq:staff': {
      rows: [{ key: { scope: 'pas' }, value: { person: '0123456789' } }],
    },
  };
  const client = {
    contracts: new Map(['access', 'approvals'].map((name) => [name, {}])),
    get: async (/** @type {string} */ path, { where = '' } = {}) => answers[`${path} ${where}`.trim()] ?? { rows: [] },
    query: async (/** @type {any[]} */ ...[, , { account }]) =>
      account === 'office' && { role: 'officer', scope: 'pas' },
    app: async () => ['shop', 'office'].map((account) => ({ account, name: 'Fietsen\u202e' })),
  };
  Object.assign(session, { client, key: {}, status: { hasApplication: true, projectionLag: '0', health: {} } });
  const ids = ['clerk', 'family', 'staff', 'office', 'shop', 'stranger'];
  await lookUpNames(ids);
  assert.deepEqual(ids.map(accountName), [
    'Gemeente: clerk',
    'Account bij Gemeente',
    'Medewerker 01234567 (pas)',
    'Bureau (officer, pas)',
    'Fietsen\\u202e',
    undefined,
  ]);
  forgetNames();
  assert.equal(accountName('shop'), undefined);
});

test('the counts of finality are no longer cumulative', () => {
  assert.deepEqual(finalityCounts([0, 1, 1, 2, 4, 5, 5, 5, 6, 7, 7, 9].map(String)), [2, 3, 0, 2, 0, 2]);
});
