// The entry point of a saved copy of the verifier. A single file cannot start module workers, so it uses one CPU core.
/** @import { Schema, TrustFile } from '../../tallystick.js' */
import { fromHex, readGenesis } from '../../tallystick.js';
import { showSavedPage } from '../kit/saved-page.js';
import { t } from './texts.js';
import { drawVerifier } from './verifier.js';

/**
 * The trust anchors of a saved copy. Bytes are hex-encoded.
 * @typedef {object} BuiltIn
 * @property {{genesis: string, schema: Schema, checkpoint?: string, trust?: TrustFile,
 *   acceptRecoveries: readonly string[]}} [ledger]
 */

/** @param {NonNullable<BuiltIn['ledger']>} builtIn */
async function readLedger({ genesis, schema, checkpoint, trust: trustFile, acceptRecoveries }) {
  const trust = { checkpoint: checkpoint ? fromHex(checkpoint) : undefined, trust: trustFile, acceptRecoveries };
  return { genesis: await readGenesis(fromHex(genesis)), schema, trust };
}

/** @param {BuiltIn} builtIn */
async function draw({ ledger }) {
  return drawVerifier({ ledger: ledger && (await readLedger(ledger)), usesWorkers: false });
}

showSavedPage({ title: t('verify.title'), draw });
