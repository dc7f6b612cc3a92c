// Where a poll stands, in the words of the public.

/** @typedef {'PREPARING' | 'SOON' | 'OPEN' | 'COUNTING' | 'COUNTED' | 'VOID' | 'WITHDRAWN' | 'FAILED'} Standing */

/** @type {Record<string, Standing>} */
const OF_PHASE = { CLOSED: 'COUNTING', COUNTED: 'COUNTED', VOID: 'VOID', WITHDRAWN: 'WITHDRAWN', FAILED: 'FAILED' };

/** @type {Partial<Record<Standing, string>>} */
const TONES = { OPEN: 'good', COUNTED: 'good', VOID: 'bad', FAILED: 'bad' };

/**
 * @param {{head: {phase: string}, terms: {opens: string}}} poll
 * @param {number} now Unix milliseconds
 * @returns {Standing}
 */
export function standingOf({ head, terms }, now) {
  if (head.phase === 'OPEN') {
    return now < Date.parse(terms.opens) ? 'SOON' : 'OPEN';
  }
  return OF_PHASE[head.phase] ?? 'PREPARING';
}

/** @param {Standing} standing */
export function toneOf(standing) {
  return TONES[standing] ?? 'warn';
}
