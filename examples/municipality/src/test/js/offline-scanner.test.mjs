/** @import { Sale } from '../../main/resources/org/tallystick/examples/municipality/pages/till/outbox.js' */
/** @import { CardList } from '../../main/resources/org/tallystick/examples/municipality/pages/till/types.js' */
import { memoryStorage, passOf } from './till-fixtures.mjs';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { OfflineScanner } from '../../main/resources/org/tallystick/examples/municipality/pages/till/offline-scanner.js';

const MINUTE = 60_000;
const SHOPPER = 'a1'.repeat(32);
const SWIMMER = 'b2'.repeat(32);

/** @type {CardList[]} */
const LISTS = [
  { scheme: { name: 'town/kids' }, title: 'Kids', measure: 'MONEY', price: 1, cards: [SHOPPER.slice(0, 20)] },
  { scheme: { name: 'town/swim' }, title: 'Swim', measure: 'USES', price: 450, cards: [SWIMMER.slice(0, 20)] },
];

async function newTill() {
  const world = { now: 1_000 * MINUTE, isOnline: true, fetches: 0, isGenuine: true };
  const scanner = new OfflineScanner(memoryStorage(), 'cards', {
    async fetchLists() {
      world.fetches++;
      return world.isOnline ? LISTS : Promise.reject(new Error('offline'));
    },
    verifyPass: async () => world.isGenuine,
    now: () => world.now,
  });
  await scanner.renewLists();
  /** @type {(card: string, unbooked?: Sale[]) => Promise<number | undefined>} */
  const maxUnitsFor = async (card, unbooked = []) => (await scanner.scan(card, undefined, unbooked)).offlineUnits;
  return { world, scanner, maxUnitsFor };
}

/**
 * @param {string} card
 * @param {number} cents
 * @param {string} [reason]
 * @returns {Sale}
 */
function unbookedSale(card, cents, reason) {
  const pass = passOf(card);
  return {
    id: card,
    at: '',
    title: '',
    cents,
    reason,
    call: { pass, product: { name: '' }, amount: pass.statement.amount },
  };
}

test('a card that is not on the list is unknown', async () => {
  const { maxUnitsFor } = await newTill();
  await assert.rejects(maxUnitsFor('c3'.repeat(32)), { reason: 'NotOnOfflineList' });
});

test('one sale is worth at most 25 euros, in cents or in whole visits', async () => {
  const { maxUnitsFor } = await newTill();
  assert.deepEqual([await maxUnitsFor(SHOPPER), await maxUnitsFor(SWIMMER)], [2_500, 5]);
});

test('all sales that wait or were rejected are worth at most 250 euros', async () => {
  const { maxUnitsFor } = await newTill();
  const unbooked = [unbookedSale('one', 20_000), unbookedSale('two', 4_600, 'Blocked')];

  assert.equal(await maxUnitsFor(SHOPPER, unbooked), 400);
  await assert.rejects(maxUnitsFor(SWIMMER, unbooked), { reason: 'OfflineLimit' });
});

test('a card cannot pay again while its sale waits, but can after a rejection', async () => {
  const { maxUnitsFor } = await newTill();
  await assert.rejects(maxUnitsFor(SHOPPER, [unbookedSale(SHOPPER, 100)]), { reason: 'SaleStillWaits' });
  assert.equal(await maxUnitsFor(SHOPPER, [unbookedSale(SHOPPER, 100, 'TooSmall')]), 2_500);
});

test('an offline code pays nothing with a wrong signature, or in another measure', async () => {
  const { world, scanner } = await newTill();
  assert.equal((await scanner.scan(SHOPPER, passOf(SHOPPER), [])).title, 'Kids');
  await assert.rejects(scanner.scan(SWIMMER, passOf(SWIMMER), []), { reason: 'NotACodeForPaying' });

  world.isGenuine = false;
  await assert.rejects(scanner.scan(SHOPPER, passOf(SHOPPER), []), { reason: 'NotACodeForPaying' });
});

test('the lists are renewed after five minutes', async () => {
  const { world, scanner } = await newTill();
  for (const [later, fetches] of [
    [5 * MINUTE, 1],
    [1, 2],
  ]) {
    world.now += later;
    await scanner.renewLists();
    assert.equal(world.fetches, fetches);
  }
});

test('lists that cannot be renewed count for 45 minutes', async () => {
  const { world, scanner, maxUnitsFor } = await newTill();
  world.isOnline = false;
  world.now += 45 * MINUTE - 1;
  await scanner.renewLists();
  assert.equal(await maxUnitsFor(SHOPPER), 2_500);

  world.now += 1;
  await assert.rejects(maxUnitsFor(SHOPPER), { reason: 'OfflineLimit' });
});

test('lists from before the clock was set back do not count, and are renewed', async () => {
  const { world, scanner, maxUnitsFor } = await newTill();
  world.now -= 60 * MINUTE;
  await assert.rejects(maxUnitsFor(SHOPPER), { reason: 'OfflineLimit' });
  await scanner.renewLists();
  assert.equal(await maxUnitsFor(SHOPPER), 2_500);
});
