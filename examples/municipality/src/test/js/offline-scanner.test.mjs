/** @import { Sale } from '../../main/resources/org/tallystick/examples/municipality/till/outbox.js' */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyOfCode } from '../../main/resources/org/tallystick/examples/municipality/common/codes.js';
import { MINUTE } from '../../main/resources/org/tallystick/examples/municipality/common/time.js';
import { OfflineScanner } from '../../main/resources/org/tallystick/examples/municipality/till/offline-scanner.js';
import { SHOPPING, SWIMMING, memoryStorage, passOf } from './fixtures.mjs';

const { publicKey: KEY, account: CARD } = await keyOfCode('B0000000000000000001');
const COUPON = [{ scheme: SHOPPING, key: KEY }];
const CENTS_PER_VISIT = 450;

/**
 * A scanner that has just fetched its lists, on which `CARD` has a limit.
 * @param {number} limit
 */
async function newScanner(limit) {
  const world = { now: Date.parse('2027-03-05T10:00Z'), online: true, fetches: 0, signatureIsRight: true };
  const scanner = new OfflineScanner(memoryStorage(), 'shop cards ', {
    async fetchCards() {
      assert.ok(world.online);
      world.fetches++;
      return { [CARD.slice(0, 20)]: limit };
    },
    centsPerUnit: (scheme) => (scheme === SWIMMING ? CENTS_PER_VISIT : 1),
    verifyPass: async () => world.signatureIsRight,
    now: () => world.now,
  });
  await scanner.renewLists([SHOPPING, SWIMMING]);
  return { scanner, world };
}

/**
 * @param {string} card
 * @param {number} cents
 * @param {string} [reason]
 * @returns {Sale}
 */
function unbooked(card, cents, reason) {
  const call = { pass: passOf(card), product: { name: 'CLOTHES' }, amount: cents, soldAt: '2027-03-05T09:00:00.000Z' };
  return { id: card, call, cents, reason };
}

/** @param {ReturnType<OfflineScanner['scan']>} scan */
async function unitsOf(scan) {
  return (await scan).map((possible) => possible.units);
}

test('a coupon on the list pays up to its limit', async () => {
  const { scanner } = await newScanner(1_000);

  assert.deepEqual(await scanner.scan(COUPON, []), [{ scheme: SHOPPING, card: CARD, offline: true, units: 1_000 }]);
});

test('a card that is not on the list is unknown', async () => {
  const { scanner } = await newScanner(1_000);
  const { publicKey } = await keyOfCode('B0000000000000000002');

  await assert.rejects(scanner.scan([{ scheme: SHOPPING, key: publicKey }], []), { reason: 'UnknownCode' });
});

test('one sale is worth at most 25 euros, in cents or in whole visits', async () => {
  const { scanner } = await newScanner(99_999);

  assert.deepEqual(await unitsOf(scanner.scan([...COUPON, { scheme: SWIMMING, key: KEY }], [])), [2_500, 5]);
});

test('all sales that wait or were refused are worth at most 250 euros', async () => {
  const { scanner } = await newScanner(99_999);
  const sales = [unbooked('anna', 20_000), unbooked('bram', 4_600, 'NotEnoughLeft')];

  assert.deepEqual(await unitsOf(scanner.scan(COUPON, sales)), [400]);
  await assert.rejects(scanner.scan([{ scheme: SWIMMING, key: KEY }], sales), { reason: 'OfflineLimit' });
  await assert.rejects(scanner.scan(COUPON, [unbooked('anna', 25_000)]), { reason: 'OfflineLimit' });
});

test('a card cannot pay again while its sale waits, but can after a refusal', async () => {
  const { scanner } = await newScanner(1_000);

  await assert.rejects(scanner.scan(COUPON, [unbooked(CARD, 100)]), { reason: 'AlreadyBooked' });
  assert.deepEqual(await unitsOf(scanner.scan(COUPON, [unbooked(CARD, 100, 'TooLate')])), [1_000]);
});

test('a phone pays no more than it has signed, and nothing with a wrong signature', async () => {
  const { scanner, world } = await newScanner(99_999);
  const phone = [{ scheme: SHOPPING, key: KEY, pass: passOf(CARD, { upTo: 700 }) }];
  assert.deepEqual(await unitsOf(scanner.scan(phone, [])), [700]);

  world.signatureIsRight = false;
  await assert.rejects(scanner.scan(phone, []), { reason: 'UnknownCode' });
});

test('a list is renewed after five minutes', async () => {
  const { scanner, world } = await newScanner(1_000);
  world.fetches = 0;

  world.now += 5 * MINUTE;
  await scanner.renewLists([SHOPPING]);
  assert.equal(world.fetches, 0);

  world.now += 1;
  await scanner.renewLists([SHOPPING]);
  assert.equal(world.fetches, 1);
});

test('a list that cannot be renewed counts for 45 minutes', async () => {
  const { scanner, world } = await newScanner(1_000);
  world.online = false;

  world.now += 45 * MINUTE - 1;
  await scanner.renewLists([SHOPPING]);
  assert.deepEqual(await unitsOf(scanner.scan(COUPON, [])), [1_000]);

  world.now += 1;
  await assert.rejects(scanner.scan(COUPON, []), { reason: 'OfflineLimit' });
});
