// A poll's status in plain language.
/** @import { ProvenPoll, Relays } from '../ballot/relays.js' */

/**
 * @typedef {'PREPARING' | 'SOON' | 'OPEN' | 'COUNTING' | 'COUNTED' | 'VOID' | 'WITHDRAWN' | 'FAILED'
 *   | 'ANNULLED'} Standing
 */

/** @type {Record<string, Standing>} */
const OF_PHASE = {
  CLOSED: 'COUNTING',
  COUNTED: 'COUNTED',
  VOID: 'VOID',
  WITHDRAWN: 'WITHDRAWN',
  FAILED: 'FAILED',
  ANNULLED: 'ANNULLED',
};

/** @type {Partial<Record<Standing, string>>} */
const TONES = { OPEN: 'good', COUNTED: 'good', VOID: 'bad', FAILED: 'bad', ANNULLED: 'bad' };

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

/**
 * The number of people who may vote: the codes without the spare ones.
 * @param {{credentials: {size: number, spares: number}}} terms
 */
export function votersOf({ credentials }) {
  return credentials.size - credentials.spares;
}

/** @param {Standing} standing */
export function toneOf(standing) {
  return TONES[standing] ?? 'warn';
}
