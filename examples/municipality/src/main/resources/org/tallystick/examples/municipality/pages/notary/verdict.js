// Verifies a notary proof offline, trusting only the caller's inputs.
/** @import { Genesis, Proof, Trust } from '../../tallystick.js' */
/** @import { NotarizedFile, NotaryProof } from './proof-file.js' */
import { ByteReader, U64, join, utf8 } from '../../js/client/bytes.js';
import { checkProven } from '../../js/client/errors.js';
import { toHex, verifyProof } from '../../tallystick.js';
import { filesIn } from './proof-file.js';

/**
 * As `Notary.Notarization`.
 * @typedef {object} Entry
 * @property {number} time in Unix milliseconds
 * @property {number} height
 * @property {number} version
 * @property {string | null} follows the root of the earlier version
 */

/** @typedef {{proof: NotaryProof, entry: Entry, files: NotarizedFile[], ledger: Proof}} Proven */

// Released records never change, so a saved page decodes entries without a schema, even if the genesis has none.
const CONTRACT = 'notary';
const TABLE_OF_ENTRIES = 1;
const RECORD_NAME = join(utf8('Notarization'), 0);
const LONG_OFFSET = 1n << 63n;
const MINUTE = 60_000;

/**
 * @param {ByteReader} input
 * @returns {Entry}
 */
function readEntry(input) {
  const long = () => Number(input.bigUint(U64) - LONG_OFFSET);
  input.expect('name of an entry', RECORD_NAME);
  return { time: long(), height: long(), version: long(), follows: input.flag() ? input.hash() : null };
}

/**
 * @param {NotaryProof} proof
 * @param {Genesis} genesis
 * @param {Trust} [trust]
 * @returns {Promise<Proven>}
 * @throws {LedgerError} as `verifyProof` does; BAD_PROOF also if the ledger's proof does not have these files
 */
export async function verifyNotarized(proof, genesis, trust) {
  const ledger = await verifyProof(genesis, proof.ledgerProof, trust);
  const key = toHex(join(TABLE_OF_ENTRIES, proof.root, proof.signer ? [1, proof.signer] : 0));
  const value = ledger.values.find((claim) => claim.space === CONTRACT && claim.key === key)?.value;
  checkProven(value, "the ledger's proof has no entry for these files");
  return { proof, entry: ByteReader.whole(value, readEntry), files: filesIn(proof.tree), ledger };
}

/**
 * The one time that the pages show for a proof: that by which the files existed, rounded up to the minute for display. If there is a witness,
 * its time is used, because members who backdate an entry can still have it time-stamped today.
 * @param {Proven} proven
 * @returns {number} Unix milliseconds
 */
export function existedBy({ entry, ledger }) {
  const witnessed = ledger.anchor?.existedBy;
  return Math.ceil((witnessed ? Date.parse(witnessed) : entry.time) / MINUTE) * MINUTE;
}

/**
 * Compares by content, so renamed files still match.
 * @param {NotarizedFile[]} proven
 * @param {NotarizedFile[]} given
 * @returns {{name: string, provenAs: string | null}[]} for each given file its name in the proof; null if a byte differs
 */
export function compareFiles(proven, given) {
  /** @param {NotarizedFile} file */
  const content = (file) => `${file.size} ${file.digest}`;
  const nameByContent = new Map(proven.map((file) => [content(file), file.name]));
  const named = new Set(proven.map((file) => `${content(file)} ${file.name}`));
  return given.map((file) => ({
    name: file.name,
    provenAs: named.has(`${content(file)} ${file.name}`) ? file.name : (nameByContent.get(content(file)) ?? null),
  }));
}
