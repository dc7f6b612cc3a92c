import assert from 'node:assert/strict';
import { test } from 'node:test';
import { watchIdleness } from '../../main/resources/org/tallystick/examples/municipality/pages/vote/idle.js';
import {
  letterAddress,
  readLetterAddress,
} from '../../main/resources/org/tallystick/examples/municipality/pages/vote/letter-address.js';
import {
  lookUp,
  standingAfter,
} from '../../main/resources/org/tallystick/examples/municipality/pages/vote/standing.js';

const CODE = 'abcde-fghijk-mnopq-rstuvw';
const POLL = 'TestPo11Number1';
const VOTE = { tracker: 'first' };
const MINUTE = 60_000;

/**
 * Relays that prove one poll.
 * @param {string} phase
 * @param {{isFixed?: boolean, isListed?: boolean, isCancelled?: boolean, vote?: object, hasBegun?: boolean}} [facts]
 * @returns {any}
 */
function relaysOf(phase, { isFixed = true, isListed = true, isCancelled = false, vote, hasBegun = true } = {}) {
  const election = isFixed ? { uuid: POLL } : undefined;
  const poll = { head: { poll: POLL, phase }, election };
  return {
    findPoll: async () => (isListed ? POLL : undefined),
    provePoll: async (/** @type {string} */ id) => (id === POLL ? poll : undefined),
    proveVoter: async () => ({ isListed, isCancelled, vote }),
    takesBallots: async () => hasBegun,
    cast: async () => vote,
  };
}

test('each phase of a poll tells a voter where the code stands', async () => {
  const cases = [
    [relaysOf('CEREMONY', { isFixed: false }), 'notYetOpen'],
    [relaysOf('FAILED', { isFixed: false }), 'cancelled'],
    [relaysOf('WITHDRAWN'), 'cancelled'],
    [relaysOf('OPEN', { hasBegun: false }), 'notYetOpen'],
    [relaysOf('OPEN'), 'open'],
    [relaysOf('OPEN', { isCancelled: true }), 'codeCancelled'],
    [relaysOf('ANNULLED', { vote: VOTE }), 'annulled'],
    [relaysOf('OPEN', { vote: VOTE }), 'used'],
    [relaysOf('CLOSED', { vote: VOTE }), 'counting'],
    [relaysOf('COUNTED', { vote: VOTE }), 'counted'],
    [relaysOf('VOID', { vote: VOTE }), 'void'],
    [relaysOf('FAILED', { vote: VOTE }), 'failed'],
    ...['CLOSED', 'COUNTED', 'VOID', 'FAILED'].map((phase) => [relaysOf(phase), 'tooLate']),
  ];
  for (const [relays, state] of cases) {
    assert.equal((await lookUp(relays, CODE)).state, state);
  }
});

test('a code that is not listed is unknown, typed or scanned', async () => {
  for (const poll of [undefined, POLL, 'AnotherPo11Number']) {
    await assert.rejects(lookUp(relaysOf('OPEN', { isListed: false }), CODE, poll), { reason: 'UNKNOWN_CODE' });
  }
});

test('a ballot is received only under its own tracker', async () => {
  const relays = relaysOf('OPEN', { vote: VOTE });
  const poll = await relays.provePoll(POLL);
  const stateOf = async (/** @type {any} */ ballot) => (await standingAfter(relays, poll, ballot)).state;
  assert.equal(await stateOf({ tracker: 'first' }), 'received');
  assert.equal(await stateOf({ tracker: 'second' }), 'otherBallot');
});

test('all of a letter is in the fragment of its address', () => {
  const letter = { code: CODE, poll: POLL, chainId: 'ab'.repeat(32) };
  const address = letterAddress('https://town.example/', letter);
  assert.equal(address.split('#')[0], 'https://town.example/app/vote.html');
  assert.deepEqual(readLetterAddress(address), { ...letter, recoveries: [] });
  assert.equal(readLetterAddress(`https://town.example/?code=${CODE}`).code, undefined);
});

test('an idle visit gets a warning, which any sign of life takes back, and then ends', (t) => {
  /** @type {{run: () => void, delay: number}[]} */
  const timers = [];
  t.mock.method(globalThis, 'setTimeout', (/** @type {() => void} */ run, /** @type {number} */ delay) =>
    timers.push({ run, delay }),
  );
  t.mock.method(globalThis, 'clearTimeout', () => timers.pop());
  const waitForTimer = () => {
    const [{ run, delay }, ...others] = timers.splice(0);
    assert.deepEqual(others, []);
    run();
    return delay;
  };
  const page = new EventTarget();
  let state = '';
  const become = (/** @type {string} */ next) => {
    state = next;
  };
  watchIdleness(page, { onWarning: (isWarned) => become(isWarned ? 'warned' : 'busy'), onIdle: () => become('idle') });

  assert.deepEqual([waitForTimer(), state], [4 * MINUTE, 'warned']);
  page.dispatchEvent(new Event('keydown'));
  assert.equal(state, 'busy');
  assert.deepEqual([waitForTimer(), state], [4 * MINUTE, 'warned']);
  assert.deepEqual([waitForTimer(), state], [MINUTE, 'idle']);
  t.mock.restoreAll();
});
