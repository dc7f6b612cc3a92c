// A verifier's trust data: one proof file with all kinds, keys and status lists at one height. It contains no personal
// data.
import { LedgerError, verifyProof } from '../../../tallystick.js';
import { readCatalogue } from './catalogue.js';

/** @import { Genesis, Proof, Trust } from '../../../tallystick.js' */
/** @import { Catalogue } from './catalogue.js' */

/**
 * @typedef {object} Provenance
 * @property {string} chainId
 * @property {number} height of the block as of which it holds
 * @property {number} time of that block, in Unix milliseconds
 * @property {Uint8Array} checkpoint from which newer knowledge is verified
 * @property {Uint8Array} file
 * @property {Proof['recoveries']} recoveries on which it rests
 */

/** @typedef {Catalogue & Provenance} Knowledge */

/**
 * @param {Genesis} genesis
 * @param {Uint8Array} file
 * @param {Trust} [trust]
 * @returns {Promise<Knowledge>}
 * @throws {LedgerError} as `verifyProof`; BAD_PROOF also for a proof that leaves something out
 */
export async function readKnowledge(genesis, file, trust) {
  const { values, height, time, checkpoint, recoveries } = await verifyProof(genesis, file, trust);
  const provenance = { chainId: genesis.chainId, height: Number(height), time: Date.parse(time), checkpoint, file };
  return { ...readCatalogue(values), ...provenance, recoveries };
}

/**
 * Replaces the trust data with a new file. Verification starts from the previous data, so validators that had already
 * been replaced cannot forge it.
 * @param {Knowledge} known
 * @param {Genesis} genesis
 * @param {Uint8Array} file
 * @param {Trust} [trust] only its recoveries count
 * @returns {Promise<Knowledge>}
 * @throws {LedgerError} OlderKnowledge, since an older file could hide a revocation; or as `readKnowledge`
 */
export async function updateKnowledge(known, genesis, file, { acceptRecoveries } = {}) {
  const offered = await readKnowledge(genesis, file, { checkpoint: known.checkpoint, acceptRecoveries });
  if (offered.height < known.height) {
    throw new LedgerError('OlderKnowledge', `block ${offered.height} is before block ${known.height}`);
  }
  return { ...offered, recoveries: [...known.recoveries, ...offered.recoveries] };
}
