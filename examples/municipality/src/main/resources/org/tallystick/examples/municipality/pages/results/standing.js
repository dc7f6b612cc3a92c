// A poll's status in plain language.
/** @import { ProvenPoll, Relays } from '../ballot/relays.js' */

/** @typedef {'PREPARING' | 'SOON' | 'OPEN' | 'COUNTING' | 'COUNTED' | 'VOID' | 'WITHDRAWN' | 'FAILED'} Standing */

/** @type {Record<string, Standing>} */
const OF_PHASE = { CLOSED: 'COUNTING', COUNTED: 'COUNTED', VOID: 'VOID', WITHDRAWN: 'WITHDRAWN', FAILED: 'FAILED' };

/** @type {Partial<Record<Standing, string>>} */
const TONES = { OPEN: 'good', COUNTED: 'good', VOID: 'bad', FAILED: 'bad' };

/**
 * @param {Relays} relays
 * @param {ProvenPoll} poll
 * @returns {Promise<Standing>}
 */
export async function standingOf(relays, poll) {
  const { head } = poll;
  if (head.phase === 'OPEN') {
    return (await relays.takesBallots(poll)) ? 'OPEN' : 'SOON';
  }
  return OF_PHASE[head.phase] ?? 'PREPARING';
}

/** @param {Standing} standing */
export function toneOf(standing) {
  return TONES[standing] ?? 'warn';
}
