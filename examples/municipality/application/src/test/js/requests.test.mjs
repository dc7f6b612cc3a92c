import './browser.mjs';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { session } from '#gateway/parts.js';
import { verifyStatement } from '#gateway/tallystick.js';
import { readOrRecall } from '#kit/operations.js';
import { sendWrite } from '#kit/requests.js';
import { SERVER_TIME, TYPES, fail, fakeClient } from './fake-client.mjs';

const NO_PAUSES = [0, 0];

test("a write is signed over its operation and its salted body, and ends by the server's clock", async () => {
  const client = await fakeClient({ Rename: () => 7 });
  assert.equal(await sendWrite(client, 'Rename', { name: 'Zoë' }), 7);
  const { body, salt, number, validUntil, signatures } = client.sent[0].fields;
  const request = createHash('sha256').update(salt, 'hex').update(body).digest('hex');
  const statement = { organisation: 'Assen', operation: 'Rename', request, number, validUntil };
  const schema = { contract: 'dossiers', types: TYPES };
  assert.equal(body, '{"name":"Zoë"}');
  assert.ok(await verifyStatement(client.chainId, schema, 'Intent', { statement, signer: client.account, signatures }));
  const minutesAhead = (Date.parse(validUntil) - Date.parse(SERVER_TIME)) / 60_000;
  assert.ok(minutesAhead >= 5 && minutesAhead < 10);
});

test('a write without an answer is the same request when the reader tries again, and a new one after that', async () => {
  let isDown = true;
  const client = await fakeClient({ Pay: () => isDown && fail('UNREACHABLE') });
  await assert.rejects(sendWrite(client, 'Pay', { cents: 5 }, NO_PAUSES), { reason: 'OutcomeUnknown' });
  isDown = false;
  await sendWrite(client, 'Pay', { cents: 5 }, NO_PAUSES);
  await sendWrite(client, 'Pay', { cents: 5 }, NO_PAUSES);
  const numbers = client.sent.map(({ fields }) => fields.number);
  assert.deepEqual(
    numbers.map((number) => numbers.indexOf(number)),
    [0, 0, 0, 0, 4],
  );
});

test("a proxy's or gateway's rejection of a repetition leaves the outcome unknown, and the request the same", async () => {
  const answers = [
    () => fail('UNREACHABLE', 502),
    () => fail('PROXY_REJECTED', 404),
    () => fail('UNKNOWN_READER', 401),
    () => 'paid',
  ];
  const client = await fakeClient({ Pay: () => answers.shift()?.() });
  await assert.rejects(sendWrite(client, 'Pay', {}, NO_PAUSES), { reason: 'OutcomeUnknown' });
  await assert.rejects(sendWrite(client, 'Pay', {}, NO_PAUSES), { reason: 'OutcomeUnknown' });
  assert.equal(await sendWrite(client, 'Pay', {}, NO_PAUSES), 'paid');
  assert.equal(new Set(client.sent.map(({ fields }) => fields.number)).size, 1);
});

test('writes that get no answer at the same time each stay the same request', async () => {
  let isDown = true;
  const client = await fakeClient({ Pay: () => isDown && fail('UNREACHABLE') });
  const payBoth = () => Promise.allSettled([5, 7].map((cents) => sendWrite(client, 'Pay', { cents }, NO_PAUSES)));
  await payBoth();
  isDown = false;
  await payBoth();
  assert.equal(new Set(client.sent.map(({ fields }) => fields.number)).size, 2);
});

test('a rejection is not sent again', async () => {
  const client = await fakeClient({ Pay: () => fail('WrongPin', 422) });
  await assert.rejects(sendWrite(client, 'Pay', {}, NO_PAUSES), { reason: 'WrongPin' });
  assert.equal(client.sent.length, 1);
  const shutOut = await fakeClient({ Pay: () => fail('PROXY_REJECTED', 413) });
  await assert.rejects(sendWrite(shutOut, 'Pay', {}, NO_PAUSES), { reason: 'PROXY_REJECTED' });
});

test('a stored answer replaces an unreachable server, and not after a rejection', async () => {
  const answers = [() => 'open', () => fail('UNREACHABLE'), () => fail('NotAllowed', 422), () => fail('UNREACHABLE')];
  session.client = await fakeClient({ Shop: () => answers.shift()?.() });
  assert.equal(await readOrRecall('Shop'), 'open');
  assert.equal(await readOrRecall('Shop'), 'open');
  await assert.rejects(readOrRecall('Shop'), { reason: 'NotAllowed' });
  await assert.rejects(readOrRecall('Shop'), { reason: 'UNREACHABLE' });
});

test("after a write that came too late, the next one goes by the server's clock again", async (context) => {
  const client = await fakeClient({ Late: () => fail('RequestExpired', 422), Pay: () => true });
  await sendWrite(client, 'Pay', {});
  const anHourLater = Date.now() + 3_600_000;
  context.mock.method(Date, 'now', () => anHourLater);
  await assert.rejects(sendWrite(client, 'Late', {}), { reason: 'RequestExpired' });
  await sendWrite(client, 'Pay', {});
  assert.equal(Date.parse(client.sent[2].fields.validUntil) - Date.parse(SERVER_TIME), 5 * 60_000);
});

/** A server whose ledger time stands still until the test sets it. */
async function stoppedLedger() {
  const ledger = { now: Date.parse(SERVER_TIME) };
  const client = await fakeClient({
    AboutKit: () => ({ organisation: 'Assen', now: new Date(ledger.now).toISOString() }),
    Pay: ({ validUntil }) => {
      const left = Date.parse(validUntil) - ledger.now;
      return (left >= 0 && left <= 10 * 60_000) || fail('RequestExpired', 422, { now: ledger.now });
    },
  });
  return { ledger, client };
}

test('a write that a jump of ledger time has overtaken is signed again with the same number', async () => {
  const { ledger, client } = await stoppedLedger();
  await sendWrite(client, 'Pay', {});
  ledger.now += 30 * 86_400_000;
  assert.equal(await sendWrite(client, 'Pay', {}), true);
  assert.equal(client.sent[2].fields.number, client.sent[1].fields.number);
});

test('statements stay in time while ledger time stands still', async (context) => {
  const { client } = await stoppedLedger();
  await sendWrite(client, 'Pay', {});
  const later = Date.now() + 6 * 60_000;
  context.mock.method(Date, 'now', () => later);
  assert.equal(await sendWrite(client, 'Pay', {}), true);
  assert.equal(client.sent.length, 2);
});
