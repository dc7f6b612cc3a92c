// Deposits at a gateway that the test plays, honestly or not. examples/acceptance has the tests against a real one.
import assert from 'node:assert/strict';
import test from 'node:test';
import { withDeposits } from '#gateway/js/client/attachments.js';
import { encode } from '#gateway/js/client/values.js';
import { U32, join, sha256, sizedText, tag, uint, utf8 } from '#gateway/js/client/bytes.js';
import { rootOf } from '#gateway/js/client/claims.js';
import { LedgerError } from '#gateway/js/client/errors.js';
import { snapshot } from '#gateway/js/client/objects.js';
import { currentMembers, fieldEntry, readAttachment, requirePartyGateway } from '#gateway/js/client/private-data.js';
import { KEY_A, KEY_B, builtInSchema } from './vectors.mjs';

const NODE_RANDOM = '07'.repeat(32);
const BILL = { child: 'Saartje', scan: new Uint8Array([1, 2, 3]) };
const register = builtInSchema('attachments-1.json');

/** @type {any} */
const SCHEMA = {
  contract: 'costs',
  calls: [{ name: 'Claim' }],
  personal: [{ name: 'Bill', retentionClass: 'benefits', blobs: ['scan'] }],
  types: {
    ...register.types,
    'Attachment<Bill>': [{ name: 'deposit', type: 'Deposit' }],
    Bill: [
      { name: 'child', type: 'text', max: 20 },
      { name: 'age', type: 'optional', of: { type: 'int' } },
      { name: 'scan', type: 'nothing' },
    ],
    Claim: [
      { name: 'bills', type: 'list', max: 2, of: { type: 'Attachment<Bill>' } },
      { name: 'amount', type: 'amount' },
    ],
  },
};

/**
 * @param {FormData} form
 * @returns {Promise<any>}
 */
async function honestAnswer(form) {
  const entries = ['child', 'age', 'scan'].map(async (name, index) => {
    const content = new Uint8Array(await /** @type {Blob} */ (form.get(name)).arrayBuffer());
    const salt = await sha256(tag('salts'), String(form.get('_random')), NODE_RANDOM, index);
    return [salt, sizedText(name), Number(name === 'scan'), uint(U32, content.length), await sha256(content)];
  });
  const dataClass = { organisation: 'town', name: 'benefits' };
  const terms = {
    kind: 'Bill',
    dataClass,
    subject: KEY_A.account,
    depositor: KEY_A.account,
    validUntil: '2030-01-01T00:00:00Z',
  };
  const deposit = { terms, root: await rootOf(await Promise.all(entries)), custody: [] };
  return { attachment: { deposit }, random: NODE_RANDOM };
}

/**
 * @param {object} fields
 * @param {(form: FormData) => Promise<any>} response
 * @param {(names: string[]) => Promise<string[]>} requireParty
 * @returns {Promise<any>}
 */
function claim(fields, response = honestAnswer, requireParty = async () => ['1', '3']) {
  /** @type {any} */
  const connection = { json: (/** @type {string} */ _path, /** @type {FormData} */ form) => response(form) };
  const values = snapshot(fields, 'Claim', { files: true });
  return withDeposits(connection, SCHEMA, KEY_A.account, 'Claim', values, requireParty);
}

test('each record gets salts of its own, and one that is deposited stays as it is', async () => {
  const fields = await claim({ bills: [BILL, BILL], amount: 1 });
  assert.notEqual(fields.bills[0].deposit.root, fields.bills[1].deposit.root);
  assert.deepEqual(await claim(fields, () => assert.fail('sent again')), fields);
});

test('a gateway cannot swap data, salts or terms', async () => {
  const fields = { bills: [{ ...BILL, _keptFor: 'town' }], amount: 1 };
  const otherParts = { child: new Blob(['"Daan"']), scan: new Blob(['x']), _random: '00'.repeat(32) };
  for (const [name, part] of Object.entries(otherParts)) {
    const lie = (/** @type {FormData} */ form) => {
      form.set(name, part);
      return honestAnswer(form);
    };
    await assert.rejects(claim(fields, lie), { reason: 'WRONG_DEPOSIT' }, name);
  }
  const otherTerms = [
    { kind: 'Letter' },
    { subject: KEY_B.account },
    { depositor: KEY_B.account },
    { replaces: NODE_RANDOM },
    { dataClass: { organisation: 'town', name: 'forever' } },
    { dataClass: { organisation: 'elsewhere', name: 'benefits' } },
  ];
  for (const change of otherTerms) {
    const lie = async (/** @type {FormData} */ form) => {
      const response = await honestAnswer(form);
      Object.assign(response.attachment.deposit.terms, change);
      return response;
    };
    await assert.rejects(claim(fields, lie), { reason: 'WRONG_DEPOSIT' }, JSON.stringify(change));
  }
  await assert.rejects(
    claim(fields, async () => ({})),
    { reason: 'WRONG_DEPOSIT' },
  );
});

test('nothing is sent unless the whole call fits, and no error quotes a value', async () => {
  const misfits = [{ age: 'Saartje' }, { scan: 'Saartje' }, { Saartje: 1 }, { _about: 'Saartje' }];
  const parties = [{ _visibleTo: [] }, { _visibleTo: null }, { _visibleTo: 'a' }, { _visibleTo: ['a'], _keptFor: 'a' }];
  const calls = [
    { bills: [BILL], amount: -1 },
    { bills: [{ ...BILL, scan: new Uint8Array(8 << 20) }], amount: 1 },
    ...[...misfits, ...parties].map((misfit) => ({ bills: [BILL, { ...BILL, ...misfit }], amount: 1 })),
  ];
  for (const fields of calls) {
    const refused = claim(fields, () => assert.fail('sent'));
    await assert.rejects(refused, { reason: /MALFORMED|TOO_LARGE/, message: /^(?!.*Saartje)Claim\./ });
  }
});

test('private data is sent only after the check of the gateway, and its terms must name exactly its parties', async () => {
  const fields = { bills: [{ ...BILL, _visibleTo: ['shipper', 'receiver'] }], amount: 1 };
  const naming = (/** @type {string} */ organisation) => async (/** @type {FormData} */ form) => {
    const response = await honestAnswer(form);
    response.attachment.deposit.terms.dataClass.organisation = organisation;
    return response;
  };
  const refuse = () => Promise.reject(new Error('foreign'));
  await assert.rejects(
    claim(fields, () => assert.fail('sent'), refuse),
    /foreign/,
  );
  assert.equal((await claim(fields, naming('@3,1'))).bills[0].deposit.terms.dataClass.organisation, '@3,1');
  for (const other of ['town', '@1', '@1,1', '@1,2', '@1,2,3']) {
    await assert.rejects(claim(fields, naming(other)), { reason: 'WRONG_DEPOSIT' }, other);
  }
  await assert.rejects(claim({ bills: [BILL], amount: 1 }, naming('@1,3')), { reason: 'WRONG_DEPOSIT' });
});

test("a gateway counts as a party's only if such a node has signed its URL and the nonce", async () => {
  const gateway = { url: 'https://example.org/shipper', chainId: NODE_RANDOM };
  const members = [
    { name: 'shipper', number: '1', nodes: [{ key: KEY_A.publicKey }] },
    { name: 'carrier', number: '2', nodes: [{ key: KEY_B.publicKey }] },
  ];
  /** @param {{key?: typeof KEY_A, node?: string, url?: string, nonce?: string}} signed */
  const check = ({ key = KEY_A, node = key.publicKey, url = gateway.url, nonce }, names = ['shipper']) => {
    const json = async (/** @type {string} */ path) => {
      const challenge = await sha256(sizedText(url), nonce ?? path.slice(-64));
      const signature = await key.sign(join(tag('gatew'), gateway.chainId, challenge));
      return { node, signatures: [signature.split(':').at(-1)] };
    };
    return requirePartyGateway(/** @type {any} */ ({ json }), gateway, members, names);
  };
  assert.deepEqual(await check({}), ['1']);
  await assert.rejects(check({}, ['shipper', 'nobody']), { reason: 'UnknownParty' });
  const lies = [
    { key: KEY_B },
    { key: KEY_B, node: KEY_A.publicKey },
    { url: 'https://example.org/other' },
    { nonce: NODE_RANDOM },
  ];
  for (const lie of lies) {
    await assert.rejects(check(lie), { reason: 'NOT_A_HOLDER' });
  }
});

test('the genesis names the parties only while the client knows of no block', async () => {
  const validators = [
    { name: 'carrier', node: KEY_B.publicKey },
    { name: 'shipper', node: KEY_A.publicKey },
  ];
  const genesis = /** @type {any} */ ({ config: { validators } });
  const failing = (/** @type {string} */ reason) => () => Promise.reject(new LedgerError(reason, 'no proof'));

  assert.deepEqual(await currentMembers(genesis, 0, failing('NOT_FINAL_YET')), [
    { name: 'carrier', number: '1', nodes: [{ key: KEY_B.publicKey }] },
    { name: 'shipper', number: '2', nodes: [{ key: KEY_A.publicKey }] },
  ]);
  assert.deepEqual(await currentMembers(genesis, 0, async () => []), []);
  await assert.rejects(currentMembers(genesis, 1, failing('NOT_FINAL_YET')), { reason: 'NOT_FINAL_YET' });
  await assert.rejects(currentMembers(genesis, 0, failing('BAD_PROOF')), { reason: 'BAD_PROOF' });
});

test('a gateway cannot change what is read', async () => {
  const [salt, json] = [NODE_RANDOM, '"Saartje"'];
  const digests = [
    { salt, name: 'child', isBlob: false, size: json.length, content: await sha256(utf8(json)) },
    { salt, name: 'scan', isBlob: true, size: BILL.scan.length, content: await sha256(BILL.scan) },
  ];
  const entries = digests.map(fieldEntry);
  const dataClass = { organisation: '@1,3', name: 'private' };
  const validUntil = '2030-01-01T00:00:00Z';
  const entry = { terms: { kind: 'Bill', dataClass, subject: KEY_A.account, depositor: KEY_A.account, validUntil } };
  const [root, terms] = [await rootOf(entries), await sha256(encode(register, { type: 'DepositTerms' }, entry.terms))];
  const child = { name: 'child', json, salt, index: 0, count: 2, path: [await rootOf([entries[1]])], root, terms };
  const commitment = await sha256(tag('attch'), terms, root);
  const read = ({ scan = BILL.scan, ...change }) => {
    const connection = { json: async () => ({ entry, digests, fields: [child], ...change }), bytes: async () => scan };
    return readAttachment(/** @type {any} */ (connection), register, commitment);
  };

  const { value, disclosures } = await read({});
  assert.deepEqual([value.child, value.scan.size, disclosures], ['Saartje', 3, { child }]);
  const lies = [
    { scan: new Uint8Array([1, 2, 4]) },
    { fields: [{ ...child, json: '"Daan"' }] },
    { fields: [] },
    { digests: digests.slice(0, 1) },
    { entry: { terms: { ...entry.terms, kind: 'Letter' } } },
  ];
  for (const lie of lies) {
    await assert.rejects(read(lie), { reason: 'BAD_PROOF' });
  }
});
