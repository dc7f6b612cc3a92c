// Ties a verified record to the ledger. Anybody can make a valid record; only one ends in the event that the ledger has.
// No contract is trusted: terms, turnout, counts and winners must all follow from the record.
import { fromHex } from '../../../js/client/bytes.js';
import { check, checkProven } from '../../../js/client/errors.js';
import { verifyProof } from '../../../js/client/proofs.js';
import { rowKey, rowValue } from '../../../js/client/records.js';
import { readElection } from '../election.js';
import { isProvedBy } from './factors.js';

/** @import { Genesis } from '../../../js/client/genesis.js' */
/** @import { Trust } from '../../../js/client/proofs.js' */
/** @import { Schema } from '../../../js/client/values.js' */
/** @import { Election } from '../election.js' */
/** @import { ProvenPoll } from '../relays.js' */
/** @import { VerifiedRecord } from './verify.js' */

/**
 * The verifier's trusted inputs. None come from the files being verified.
 * @typedef {{genesis: Genesis, schema: Schema, trust: Trust}} TrustedLedger the schema is that of the contract `poll`
 */

/** @typedef {{blank: number, votes: number[], winners: number[]}} QuestionResult */
/** @typedef {{text: string, min: number, max: number, blank: boolean, budget?: string}} QuestionTerms */
/** @typedef {{question: number, text: string, cost: string}} Option */

const CONTRACT = 'poll';

/** Maximum length of a poll id on a ledger. Records from other implementations may have longer ids. */
const MAX_ID = 32;

/** @type {(first: unknown, second: unknown) => boolean} */
const isSame = (first, second) => JSON.stringify(first) === JSON.stringify(second);

/**
 * @param {{options: Option[]}} terms
 * @param {number} place of a question
 */
export function optionsOf({ options }, place) {
  return options.filter(({ question }) => question === place);
}

/**
 * Takes the options by their votes, and skips each that costs more than is left. With equal votes the cheaper one
 * goes first, and then the earlier one. An option without votes never wins.
 * @param {number[]} votes
 * @param {bigint[]} costs
 * @param {bigint} budget
 * @returns {number[]} the indexes of the winners, best first
 */
export function winnersOf(votes, costs, budget) {
  const ranking = [...votes.keys()].sort(
    (first, second) => votes[second] - votes[first] || Number(costs[first] - costs[second]),
  );
  const winners = [];
  let left = budget;
  for (const place of ranking) {
    if (votes[place] > 0 && costs[place] <= left) {
      winners.push(place);
      left -= costs[place];
    }
  }
  return winners;
}

/**
 * @param {any} terms
 * @param {number[][]} result of a record with the questions of these terms
 * @returns {QuestionResult[]} what the ledger must show
 */
function resultsOf(terms, result) {
  return result.map((counts, place) => {
    const { blank, budget } = terms.questions[place];
    const votes = counts.slice(blank ? 1 : 0);
    const costs = optionsOf(terms, place).map(({ cost }) => BigInt(cost));
    return { blank: blank ? counts[0] : 0, votes, winners: budget ? winnersOf(votes, costs, BigInt(budget)) : [] };
  });
}

/**
 * @param {Election} election
 * @param {any} terms
 */
function asksAsIn({ uuid, name, description, questions }, terms) {
  const asked = questions.map(({ question, answers, min, max, blank = false }) => [question, answers, min, max, blank]);
  const agreed = /** @type {QuestionTerms[]} */ (terms.questions).map(({ text, min, max, blank }, place) => {
    return [text, optionsOf(terms, place).map((option) => option.text), min, max, blank];
  });
  return isSame([uuid, name, description, asked], [terms.poll, terms.name, terms.description, agreed]);
}

/**
 * Whether the record contains the decryptions that the result lists and proves. Without a result, it must contain none.
 * @param {VerifiedRecord} record
 * @param {{trustees: number[], proofs: string[]} | null | undefined} result
 */
async function areFactorsProved({ election, claims }, result) {
  const { trustees, proofs } = result ?? { trustees: [], proofs: [] };
  const decrypting = claims.map(({ trustee }) => trustee);
  if (!isSame(trustees, decrypting) || proofs.length !== trustees.length) {
    return false;
  }
  const verdicts = claims.map((claim, place) => isProvedBy(election.fingerprint, claim, proofs[place]));
  return (await Promise.all(verdicts)).every(Boolean);
}

/**
 * @param {VerifiedRecord} record
 * @param {Omit<ProvenPoll, 'proof'>} poll
 * @returns {Promise<void>}
 * @throws {LedgerError} OTHER_RECORD; OTHER_FIGURES if it is the ledger's record, but the rows say something else
 */
export async function compareWithLedger(record, { head, terms, election }) {
  check(head.lastEvent?.hash === record.lastEvent, 'the ledger has another last event', 'OTHER_RECORD');
  /** @type {(holds: boolean, what: string) => void} */
  const agrees = (holds, what) => check(holds, `the ledger and its record disagree on ${what}`, 'OTHER_FIGURES');
  const { result, ballots } = record;
  agrees(election?.fingerprint === record.election.fingerprint && asksAsIn(record.election, terms), 'the election');
  agrees(isSame(record.trustees, [{ threshold: terms.threshold, size: terms.trustees.length }]), 'the trustees');
  const { hash, size } = terms.credentials;
  agrees(record.credentialList === hash && record.credentials === size, 'the list of credentials');
  agrees(!record.isWeighted && record.counted === ballots && ballots === head.turnout, 'the turnout');
  agrees(await areFactorsProved(record, head.result), 'whether the decryptions are right');
  agrees(isSame(result && resultsOf(terms, result), head.result?.questions), 'the counts or the winners');
  agrees(Boolean(result) === (head.phase === 'COUNTED'), 'whether there is a result');
  const isEnough = ballots >= terms.minTurnout;
  agrees(isEnough ? head.phase !== 'VOID' : !result, 'the minimum turnout');
}

/**
 * Verifies the proof file that accompanies a record. This is fast, so call it first.
 * @param {Uint8Array} file
 * @param {TrustedLedger} ledger
 * @returns {Promise<(poll: string) => Promise<ProvenPoll>>} the rows of a poll; fails with OTHER_POLL if it lacks one
 * @throws {LedgerError} as `verifyProof` does
 */
export async function readLedgerProof(file, { genesis, schema, trust }) {
  const proof = await verifyProof(genesis, file, trust);
  const rows = proof.values.filter(({ space }) => space === CONTRACT);
  checkProven(rows.length > 0, 'the proof is not about a poll');
  return async (poll) => {
    const [head, terms, fixed] = ['heads', 'terms', 'elections'].map((table) => {
      const value = poll.length <= MAX_ID && rows.find(({ key }) => key === rowKey(schema, table, { poll }))?.value;
      check(value, `the proof has no row of ${table} for poll ${poll}`, 'OTHER_POLL');
      return rowValue(schema, table, value);
    });
    return { head, terms, election: await readElection(fromHex(fixed.json)), proof };
  };
}
