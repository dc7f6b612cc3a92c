// Verifies an invoice's proof in the browser, and compares it with the displayed invoice.
/** @import { InvoiceId } from './paths.js' */
/** @import { Proof } from '../../tallystick.js' */
/** @import { InvoiceDocument } from './sheet.js' */
import { forFetchedProof } from '../../js/client/proofs.js';
import { rowKey, rowValue } from '../../js/client/records.js';
import { readCheckpoint, verifyProof } from '../../tallystick.js';
import { ensure, fromBase64, read, session } from '../kit/kit.js';
import { agreesWithLedger } from './comparison.js';

const CONTRACT = 'agreement';

/**
 * Fetches the proof and verifies it against the genesis or this browser's trusted checkpoint.
 * @param {InvoiceId} id
 * @param {InvoiceDocument} shown
 * @returns {Promise<Proof>}
 * @throws BAD_PROOF if the validators have not attested it; ProofDiffers if it proves something else than is shown
 */
export async function checkProof(id, shown) {
  const { genesis, trust } = session.client;
  const sinceEpoch = trust.checkpoint ? readCheckpoint(trust.checkpoint).config.epoch : 0;
  const { content } = await read('ProveInvoice', { invoice: id, sinceEpoch });
  const proof = await verifyProof(genesis, fromBase64(content), forFetchedProof(trust));
  const schema = await session.client.schema(CONTRACT);

  /** @type {(table: string, key: unknown) => any} */
  const provenRow = (table, key) => {
    const wanted = rowKey(schema, table, key);
    const value = proof.values.find((claim) => claim.space === CONTRACT && claim.key === wanted)?.value;
    return value && rowValue(schema, table, value);
  };
  ensure(agreesWithLedger(id, shown, provenRow), 'ProofDiffers');
  return proof;
}
