// Determines a voting code's status from ledger proofs. Does not use the DOM.
import { LedgerError } from '../../js/client/errors.js';
import { deriveCredential } from '../ballot/codes.js';

/** @import { ProvenPoll, ProvenVote, Relays } from '../ballot/relays.js' */

/**
 * @typedef {'open' | 'notYetOpen' | 'tooLate' | 'cancelled' | 'codeCancelled' | 'annulled'} WithoutVote
 * @typedef {'received' | 'otherBallot' | 'used' | 'counting' | 'counted' | 'void' | 'failed'} WithVote
 * @typedef {{state: WithoutVote | WithVote, poll: ProvenPoll, vote?: ProvenVote}} Standing
 */

/** @type {Record<string, WithVote>} by the phase of the poll */
const WITH_VOTE = { OPEN: 'used', CLOSED: 'counting', COUNTED: 'counted', VOID: 'void', FAILED: 'failed' };

/** @returns {never} */
function unknownCode() {
  throw new LedgerError('UNKNOWN_CODE', 'no poll lists the code');
}

/**
 * @param {Relays} relays
 * @param {string} code as `parseVoterCode` gives it
 * @param {string} [pollId] a typed code comes without
 * @returns {Promise<Standing>} never `received`, which only `standingAfter` can tell
 * @throws {LedgerError} UNKNOWN_CODE, or that of a proof
 */
export async function lookUp(relays, code, pollId) {
  const id = pollId ?? (await relays.findPoll(code)) ?? unknownCode();
  const poll = (await relays.provePoll(id)) ?? unknownCode();
  const { phase } = poll.head;
  if (phase === 'ANNULLED') {
    return { poll, state: 'annulled' };
  }
  if (phase === 'WITHDRAWN' || !poll.election) {
    return { poll, state: phase === 'WITHDRAWN' || phase === 'FAILED' ? 'cancelled' : 'notYetOpen' };
  }
  const { credential } = await deriveCredential(poll.election.uuid, code);
  const { isListed, isCancelled, vote } = await relays.proveVoter(poll, credential);
  if (!isListed) {
    unknownCode();
  }
  if (vote) {
    return { poll, vote, state: WITH_VOTE[phase] };
  }
  if (isCancelled) {
    return { poll, state: 'codeCancelled' };
  }
  if (phase !== 'OPEN') {
    return { poll, state: 'tooLate' };
  }
  return { poll, state: (await relays.takesBallots(poll)) ? 'open' : 'notYetOpen' };
}

/**
 * Submits a ballot. It counts as received only if the proven row for its credential contains its tracker.
 * @param {Relays} relays
 * @param {ProvenPoll} poll
 * @param {import('../ballot/maker.js').SealedBallot} ballot
 * @returns {Promise<Standing>}
 * @throws {LedgerError} as `Relays.cast` does
 */
export async function standingAfter(relays, poll, ballot) {
  const vote = await relays.cast(poll.head.poll, ballot);
  return { poll, vote, state: vote.tracker === ballot.tracker ? 'received' : 'otherBallot' };
}
