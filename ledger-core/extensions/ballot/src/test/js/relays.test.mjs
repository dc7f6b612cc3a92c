// The choice among relays. That a proof is true is the client's matter, so these relays give rows without one.
import assert from 'node:assert/strict';
import { TRUST_VECTORS } from '../../../../../server/gateway/src/test/js/vectors.mjs';
import { test } from 'node:test';
import { deriveCredential } from '#ballot/codes.js';
import { Relays } from '#ballot/relays.js';
import { LedgerError } from '#gateway/tallystick.js';
import { CODE, UUID, electionBytes, question } from './fake-election.mjs';

/** @import { TestContext } from 'node:test' */

/**
 * @typedef {object} FakeRelay
 * @property {number} [height]
 * @property {string[]} [recoveries] over which its proofs lead
 * @property {(table: string, key: any) => unknown} [row]
 * @property {() => unknown} [answer] to any request but a proof
 */

const BALLOT = { credential: 'aa', tracker: '', json: '', bytes: Uint8Array.of(1, 2) };
const VOTED = { vote: { number: 1, tracker: '00'.repeat(32), at: '2030-01-01T00:00:00Z' } };
const POLL = /** @type {any} */ ({ head: { poll: UUID }, proof: { height: '5' } });

const never = () => new Promise(() => {});
const forged = () => Promise.reject(new LedgerError('BAD_PROOF'));
const refusing = (/** @type {string} */ reason) => ({ row: () => ({}), answer: () => ({ reason }) });

/**
 * @param {TestContext} t
 * @param {FakeRelay[]} fakes each has its place as its URL
 */
function relaysOf(t, ...fakes) {
  /** @type {string[]} */
  const requests = [];
  t.mock.method(globalThis, 'fetch', async (/** @type {string} */ url, /** @type {RequestInit} */ { body }) => {
    requests.push(`${url} ${body}`);
    const response = await fakes[parseInt(url)].answer?.();
    // A real Response could take longer than these relays' timeouts.
    const chunks = [Buffer.from(JSON.stringify(response ?? null))];
    return { body: { getReader: () => ({ read: async () => ({ value: chunks.pop() }), cancel() {} }) } };
  });
  /** @type {any} */
  const connectTo = async (/** @type {string} */ url, /** @type {any} */ { acceptRecoveries = [] }) => ({
    async proveRow(/** @type {string} */ _, /** @type {string} */ table, /** @type {unknown} */ key) {
      requests.push(`${url} ${table}`);
      const { height = 5, row, recoveries = [] } = fakes[Number(url)];
      if (!recoveries.every((id) => acceptRecoveries.includes(id))) {
        throw new LedgerError('RECOVERY_NOT_ACCEPTED');
      }
      const value = (await row?.(table, key)) ?? null;
      return { height: String(height), value, recoveries: recoveries.map((id) => ({ id })) };
    },
  });
  // Responsive relays use no timer, so they never time out, even on a slow machine.
  const ways = { timeouts: { answer: 1, retry: 0 }, connectTo };
  return { relays: new Relays(Object.keys(fakes), { chainId: '' }, ways), requests };
}

test('one good answer is enough, and its relay is asked first from then on', async (t) => {
  const { relays, requests } = relaysOf(t, { row: never }, { row: forged }, { row: () => 'found' });
  assert.equal((await relays.proveRow('terms', {})).value, 'found');
  await relays.proveRow('heads', {});
  assert.deepEqual(requests, ['0 terms', '1 terms', '2 terms', '2 heads']);
});

test('without a row the newest proof counts, and without a proof the first problem', async (t) => {
  const { relays } = relaysOf(t, { height: 9 }, { height: 10 }, { row: forged });
  assert.equal((await relays.proveRow('terms', {})).height, '10');
  await assert.rejects(relaysOf(t, { row: forged }, { row: never }).relays.proveRow('terms', {}), {
    reason: 'BAD_PROOF',
  });
});

test('an old proof hides neither an election nor a vote', async (t) => {
  /** @type {Record<string, unknown>} */
  const rows = {
    heads: { poll: UUID, lastEvent: {} },
    terms: {},
    elections: { json: electionBytes([question(2, 1, 1)]).toString('hex') },
    voters: VOTED,
  };
  const fakes = [{ height: 4, row: () => ({}) }, { row: (/** @type {string} */ table) => rows[table] }];
  assert.equal((await relaysOf(t, ...fakes).relays.provePoll(UUID))?.election?.uuid, UUID);
  assert.equal((await relaysOf(t, ...fakes).relays.proveVoter(POLL, 'aa')).vote?.tracker, 'A'.repeat(43));
  await assert.rejects(relaysOf(t, fakes[0]).relays.proveVoter(POLL, 'aa'), { reason: 'BAD_PROOF' });
});

test('a typed code finds its poll, although one relay hides it and lists nonsense', async (t) => {
  const { credential } = await deriveCredential(UUID, CODE);
  const hiding = { height: 4, answer: () => ({ polls: ['../x', 7, `${UUID}2`] }) };
  /** @type {FakeRelay} */
  const honest = {
    answer: () => ({ polls: [UUID] }),
    row: (table, key) => (table === 'heads' || key.credential === credential ? {} : null),
  };
  const { relays } = relaysOf(t, hiding, honest);
  assert.deepEqual(await relays.listPolls(), [`${UUID}2`, UUID]);
  assert.equal(await relays.findPoll(CODE), UUID);
  assert.equal(await relays.findPoll(CODE.toUpperCase()), undefined);
});

test('a further relay that invents polls costs one question, and an answer that is too long is none', async (t) => {
  const inventing = { answer: () => ({ polls: [UUID, ...Array.from('23456789', (digit) => UUID + digit)] }) };
  const { relays, requests } = relaysOf(t, { answer: () => ({ polls: [UUID] }) }, inventing);
  assert.deepEqual(await relays.listPolls(), [UUID]);
  assert.deepEqual(requests.slice(2), ['0 heads', '1 heads']);

  const talkative = { answer: () => ({ polls: [], more: ' '.repeat(1 << 20) }) };
  await assert.rejects(relaysOf(t, talkative).relays.listPolls(), { reason: 'UNREACHABLE' });
});

test('a typed code that the first relay has does not wait for a silent one', async (t) => {
  const { relays, requests } = relaysOf(t, { answer: () => ({ polls: [UUID] }), row: () => ({}) }, { answer: never });
  assert.equal(await relays.findPoll(CODE), UUID);
  assert.deepEqual(requests, ['0/polls undefined', '0 voters']);
});

test('a forged letter and one dishonest relay cannot bring in another ledger or recovery', async (t) => {
  const { relays } = relaysOf(t, { recoveries: ['real'] }, { recoveries: ['real', 'rogue'], row: () => 'another key' });
  await assert.rejects(relays.forLetter({ chainId: 'unknown' }), { reason: 'WRONG_CHAIN' });
  const forLetter = await relays.forLetter({ recoveries: ['real', 'rogue'] });
  assert.equal((await forLetter.proveRow('elections', {})).value, null);
  await assert.rejects((await relays.forLetter({})).proveRow('terms', {}), { reason: 'RECOVERY_NOT_ACCEPTED' });
});

test('a poll begins by the time of its proof, for which no relay is asked, or by any clock', async (t) => {
  const [before, opens] = ['2030-01-01T00:00:00Z', '2030-01-02T00:00:00Z'];
  /** @type {(time: string, phase?: string) => any} */
  const pollAt = (time, phase = 'OPEN') => ({ head: { phase }, terms: { opens }, proof: { time } });
  const clock = (/** @type {string} */ time) => ({ answer: () => ({ time }) });
  const { relays, requests } = relaysOf(t, clock(before), { answer: never });
  assert.equal(await relays.takesBallots(pollAt(opens)), true);
  assert.equal(await relays.takesBallots(pollAt(opens, 'CLOSED')), false);
  assert.deepEqual(requests, []);
  assert.equal(await relays.takesBallots(pollAt(before)), false);
  assert.equal(await relaysOf(t, clock(before), clock(opens)).relays.takesBallots(pollAt(before)), true);
});

test('a ballot is resent unchanged after a silent relay, one that drops it and one that rejects it', async (t) => {
  const dropping = { row: () => ({}), answer: () => ({ outcome: 'RECORDED' }) };
  const { relays, requests } = relaysOf(t, { answer: never }, dropping, refusing('CLOSED'), { row: () => VOTED });
  assert.equal((await relays.cast(UUID, BALLOT)).number, 1);
  assert.deepEqual(
    requests.filter((request) => request.includes('ballots')),
    [0, 1, 2, 3].map((place) => `${place}/polls/${UUID}/ballots 1,2`),
  );
});

test('a rejection is passed on only if all relays that answer agree; no word is taken for success', async (t) => {
  const cast = (/** @type {FakeRelay[]} */ ...fakes) => relaysOf(t, ...fakes).relays.cast(UUID, BALLOT);
  await assert.rejects(cast(refusing('CLOSED'), { answer: never }, refusing('CLOSED')), { reason: 'CLOSED' });
  await assert.rejects(cast(refusing('CLOSED'), refusing('BUSY')), { reason: 'UNCONFIRMED' });
  await assert.rejects(cast(refusing('ALREADY_USED')), { reason: 'UNCONFIRMED' });
  await assert.rejects(cast({ answer: () => ({ outcome: 'RECORDED' }), row: forged }), { reason: 'UNCONFIRMED' });
});

test('other relays prove from the checkpoint of the first, unless the ledger is pinned', async (t) => {
  t.mock.method(globalThis, 'fetch', async () => Response.json({ chainId: 'aa', relays: ['other'], checkpoint: '07' }));
  /** @type {Record<string, Uint8Array | undefined>} */
  const checkpoints = {};
  /** @type {any} */
  const connectTo = async (/** @type {string} */ url, /** @type {any} */ { checkpoint }) => {
    checkpoints[url] = checkpoint;
    return { proveRow: async () => ({ height: '5', value: null, recoveries: [] }) };
  };

  const relays = await Relays.around('own', {}, { connectTo });
  await (await relays.forLetter({ recoveries: ['forged'] })).proveRow('heads', {});
  assert.deepEqual(checkpoints, { own: undefined, other: Uint8Array.of(7) });

  await (await Relays.around('own', { chainId: 'aa' }, { connectTo })).proveRow('heads', {});
  assert.deepEqual(checkpoints, { own: undefined, other: undefined });
});

test('a trust file pins the ledger, and no relay replaces its checkpoint', async (t) => {
  t.mock.method(globalThis, 'fetch', async () => Response.json({ chainId: 'aa', relays: ['other'], checkpoint: '07' }));
  const trust = Buffer.from(TRUST_VECTORS['trust.current'], 'hex').toString();
  /** @type {unknown[]} */
  const used = [];
  /** @type {any} */
  const connectTo = async (/** @type {string} */ _, /** @type {any} */ options) => {
    used.push([options.chainId.length, options.trust, options.checkpoint]);
    return { proveRow: async () => ({ height: '5', value: null }) };
  };

  await (await Relays.around('own', { trust }, { connectTo })).proveRow('heads', {});

  assert.deepEqual(used, Array(2).fill([64, trust, undefined]));
});
