// The verifier's trust anchors. None comes from a proof.
/** @import { Child } from '../../parts.js' */
/** @import { Genesis, Trust } from '../../tallystick.js' */
import { readPem } from '../../js/client/x509.js';
import { fromHex, readCheckpoint } from '../../tallystick.js';
import { disclosure, el, facts, form, inputField, refuse, storedTrust } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * The JSON data embedded in a saved copy in addition to the genesis.
 * @typedef {object} BuiltInTrust
 * @property {string} authorities root certificates in PEM
 * @property {string} [checkpoint] in hexadecimal
 * @property {readonly string[]} recoveries
 */

/**
 * @param {Genesis} genesis
 * @param {BuiltInTrust} builtIn
 * @returns {Trust}
 */
export function trustOf({ chainId }, { authorities, checkpoint, recoveries }) {
  return {
    authorities,
    checkpoint: checkpoint ? fromHex(checkpoint) : undefined,
    acceptRecoveries: [...recoveries, ...(storedTrust(chainId).acceptRecoveries ?? [])],
  };
}

/** @param {string} pem */
function requireCertificates(pem) {
  try {
    readPem(pem);
  } catch {
    refuse('NoCertificate');
  }
}

/**
 * Shows the trust anchors, and lets the user replace the town's time-stamp authorities.
 * @param {Genesis} genesis
 * @param {BuiltInTrust} builtIn is changed
 * @returns {Child}
 */
export function trustPanel(genesis, builtIn) {
  /** @type {(values: Record<string, string>, files: Record<string, File>) => Promise<Child>} */
  const run = async (_, { authorities }) => {
    const pem = await authorities.text();
    requireCertificates(pem);
    builtIn.authorities = pem;
    return el('p', t('trust.replaced'));
  };
  const checkpoint = builtIn.checkpoint ? readCheckpoint(fromHex(builtIn.checkpoint)) : null;
  return disclosure(
    t('trust.title'),
    el('p', t('trust.compare')),
    facts(
      [t('trust.ledger'), genesis.network],
      [t('trust.id'), el('code.whole', genesis.chainId)],
      [t('trust.checkpoint'), checkpoint && String(checkpoint.height)],
    ),
    el('p', t(builtIn.authorities ? 'trust.authorities' : 'trust.noAuthorities')),
    form(inputField(t('trust.file'), 'authorities', { type: 'file' }), { label: t('trust.use'), run }),
  );
}
