// The verifier's trust anchors. None comes from a proof.
/** @import { Child } from '../../parts.js' */
/** @import { Genesis, Trust, TrustFile } from '../../tallystick.js' */
import { checkpointOf } from '../../js/client/genesis.js';
import { readPem } from '../../js/client/x509.js';
import { fromHex, readCheckpoint } from '../../tallystick.js';
import { checkbox, disclosure, el, facts, form, inputField, refuse, storedTrust } from '../kit/kit.js';
import { t } from './texts.js';

/**
 * The JSON data embedded in a saved copy in addition to the genesis.
 * @typedef {object} BuiltInTrust
 * @property {string} authorities root certificates in PEM
 * @property {string} [checkpoint] in hexadecimal
 * @property {TrustFile} [trust]
 * @property {boolean} [acceptOneSigner]
 * @property {readonly string[]} recoveries
 */

/**
 * @param {Genesis} genesis
 * @param {BuiltInTrust} builtIn
 * @returns {Trust}
 */
export function trustOf({ chainId }, { authorities, checkpoint, trust, acceptOneSigner, recoveries }) {
  return {
    authorities,
    trust,
    acceptOneSigner,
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
  const trusted = checkpointOf(trustOf(genesis, builtIn));
  const checkpoint = trusted ? readCheckpoint(trusted) : null;
  const oneSigner = checkbox(t('trust.oneSigner'), 'oneSigner');
  oneSigner.onchange = () => {
    builtIn.acceptOneSigner = oneSigner.querySelector('input')?.checked;
  };
  return disclosure(
    t('trust.title'),
    el('p', t('trust.compare')),
    facts(
      [t('trust.ledger'), genesis.network],
      [t('trust.id'), el('code.whole', genesis.chainId)],
      [t('trust.checkpoint'), checkpoint && String(checkpoint.height)],
    ),
    genesis.config.validators.length === 1 && oneSigner,
    el('p', t(builtIn.authorities ? 'trust.authorities' : 'trust.noAuthorities')),
    form(inputField(t('trust.file'), 'authorities', { type: 'file' }), { label: t('trust.use'), run }),
  );
}
