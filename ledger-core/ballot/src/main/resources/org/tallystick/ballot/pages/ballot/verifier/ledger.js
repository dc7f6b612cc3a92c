// Ties a verified record to the ledger. Anybody can make a valid record; only one ends in the event that the ledger has.
import { check, checkProven } from '../../../js/client/errors.js';
import { verifyProof } from '../../../js/client/proofs.js';
import { rowKey, rowValue } from '../../../js/client/records.js';

/** @import { Genesis } from '../../../js/client/genesis.js' */
/** @import { Proof, Trust } from '../../../js/client/proofs.js' */
/** @import { Schema } from '../../../js/client/values.js' */
/** @import { Election } from '../election.js' */
/** @import { VerifiedRecord } from './verify.js' */

/**
 * What a verifier trusts. None of it comes from the files that it checks.
 * @typedef {{genesis: Genesis, schema: Schema, trust: Trust}} TrustedLedger the schema is that of the contract `poll`
 */

/** @typedef {{blank: number, votes: number[], winners: number[]}} QuestionResult */

/**
 * What a verifier reads of a row of the table `heads`.
 * @typedef {object} Head
 * @property {string} poll
 * @property {string} phase
 * @property {number} turnout
 * @property {{height: number, hash: string}} [lastEvent]
 * @property {{questions: QuestionResult[]}} [result]
 */

const CONTRACT = 'poll';

/**
 * The result in the form of a record.
 * @param {Election} election
 * @param {Head} head
 * @returns {number[][] | undefined}
 */
export function countsIn({ questions }, { result }) {
  return result?.questions.map(({ blank, votes }, place) =>
    questions[place]?.blank || blank ? [blank, ...votes] : votes,
  );
}

/**
 * Checks that a proved head is that of a record, and has the record's figures.
 * @param {VerifiedRecord} record
 * @param {Head} head
 * @throws {LedgerError} OTHER_RECORD; OTHER_FIGURES if the record is the ledger's, and the ledger has counted wrongly
 */
export function compareWithHead(record, head) {
  const isThisRecord = head.poll === record.election.uuid && head.lastEvent?.hash === record.lastEvent.hash;
  check(isThisRecord, 'the record does not end with the last event on the ledger', 'OTHER_RECORD');
  const hasTurnout = [record.ballots, record.counted, record.weight].every((count) => count === head.turnout);
  const hasResult = JSON.stringify(countsIn(record.election, head)) === JSON.stringify(record.result);
  check(hasTurnout && hasResult, 'the ledger has another turnout or result than its record', 'OTHER_FIGURES');
}

/**
 * Verifies a proof file. It takes little time, so do this before the record.
 * @param {Uint8Array} file
 * @param {TrustedLedger} ledger
 * @returns {Promise<{proof: Proof, headOf: (poll: string) => Head}>} `headOf` throws OTHER_POLL if the proof lacks it
 * @throws {LedgerError} as `verifyProof` does
 */
export async function readLedgerProof(file, { genesis, schema, trust }) {
  const proof = await verifyProof(genesis, file, trust);
  const rows = proof.values.filter(({ space }) => space === CONTRACT);
  checkProven(rows.length > 0, 'the proof is not about a poll');
  /** @param {string} poll */
  const headOf = (poll) => {
    const value = rows.find(({ key }) => key === rowKey(schema, 'heads', { poll }))?.value;
    check(value, `the proof does not have the head of poll ${poll}`, 'OTHER_POLL');
    return rowValue(schema, 'heads', value);
  };
  return { proof, headOf };
}
