// This browser's trust anchors for proof verification: the genesis, a trust file or a checkpoint, recoveries, and
// time-stamping authorities.
import { LedgerError, readCheckpoint, verifyProof } from '../../../tallystick.js';
import { sha256 } from '../../client/bytes.js';
import { checkpointIn, isCheckpoint, trustAnchor } from '../../client/genesis.js';
import { instantText } from '../../client/values.js';
import { pemOf, readPem } from '../../client/x509.js';
import { actionButton, idField, output, secondaryButton } from '../actions.js';
import { fileField } from '../controls.js';
import { card, el, facts, lines, note, quotedNames } from '../elements.js';
import { number, time } from '../formats.js';
import {
  acceptedRecoveries,
  forgetAuthorities,
  forgetCheckpoint,
  forgetRecoveries,
  reconnect,
  session,
  storeCheckpoint,
  trustAuthorities,
} from '../session.js';
import { t } from '../texts.js';

/** @import { Checkpoint } from '../../../tallystick.js' */
/** @import { Screen } from '../router.js' */

/**
 * Reads a checkpoint of this ledger. Its `id` is the hash of the whole file, as `tallystick checkpoint` prints it.
 * @param {Uint8Array} bytes
 */
async function readOwnCheckpoint(bytes) {
  let checkpoint;
  try {
    checkpoint = readCheckpoint(bytes);
  } catch (cause) {
    throw new LedgerError('BAD_CHECKPOINT', /** @type {Error} */ (cause).message, { cause });
  }
  if (checkpoint.chainId !== session.client.chainId) {
    throw new LedgerError('BAD_CHECKPOINT', `it is of the ledger ${checkpoint.chainId}`);
  }
  return { ...checkpoint, id: await sha256(bytes) };
}

/** @param {{name: string}[]} members */
function sortedNames(members) {
  return members.length > 0 ? quotedNames(members.map(({ name }) => name).sort()) : null;
}

/** @param {Checkpoint} trusted */
function anchorFacts({ config: { epoch, validators, governors }, trust }) {
  return [
    [t('trust.until'), trust && time(instantText(trust.since + trust.periodMs))],
    [t('trust.epoch'), number(epoch)],
    [t('common.validators'), sortedNames(validators)],
    [t('common.governors'), sortedNames(governors)],
  ];
}

/**
 * A button that removes a trust setting, with an area for errors.
 * @param {string} text
 * @param {() => void} forget
 */
function forgetButton(text, forget) {
  const result = output();
  const button = secondaryButton(text, result, async () => {
    forget();
    reconnect();
  });
  return [el('p', button), result];
}

async function basisCard() {
  const { genesis, trust } = session.client;
  if (!trust.checkpoint) {
    return card(t('trust.fromGenesis'), el('p', t('trust.genesisHint')), facts(...anchorFacts(trustAnchor(genesis))));
  }
  const checkpoint = await readOwnCheckpoint(trust.checkpoint);
  const { id, height } = checkpoint;
  return card(
    t('trust.fromCheckpoint'),
    el('p', t(trust.trust ? 'trust.fileHint' : 'trust.checkpointHint')),
    facts([t('common.id'), el('code', id)], [t('common.block'), number(height)], ...anchorFacts(checkpoint)),
    forgetButton(t('trust.forgetCheckpoint'), forgetCheckpoint),
  );
}

/** @param {Uint8Array} file */
function checkpointOfTrustFile(file) {
  try {
    return checkpointIn(file);
  } catch (cause) {
    throw new LedgerError('BAD_CHECKPOINT', /** @type {Error} */ (cause).message, { cause });
  }
}

/**
 * Whether the node proves that its chain continues a checkpoint.
 * @param {Uint8Array} checkpoint
 */
function isContinuedHere(checkpoint) {
  const { height, config } = readCheckpoint(checkpoint);
  const { genesis, bytes } = session.client;
  const trust = { checkpoint, acceptRecoveries: acceptedRecoveries(), requireContinuity: true };
  return bytes(`/v1/proofs/epochs?since=${config.epoch}&link=${height}`)
    .then((proof) => verifyProof(genesis, proof, trust))
    .then(Boolean, () => false);
}

/**
 * A file supplied along with a forged proof must not be sufficient, so either its id or this node must confirm it.
 * Otherwise the user is warned, since the node may be the one that has changed its history.
 * @param {Uint8Array} file a trust file or a checkpoint
 * @param {string} id of the checkpoint; may be empty for a trust file
 */
async function useFile(file, id) {
  const isTrustFile = !isCheckpoint(file);
  const bytes = isTrustFile ? checkpointOfTrustFile(file) : file;
  const checkpoint = await readOwnCheckpoint(bytes);
  if ((id || !isTrustFile) && checkpoint.id !== id) {
    throw new LedgerError('BAD_CHECKPOINT', id ? 'the file has another id' : 'a checkpoint needs its id');
  }
  const use = async () => {
    storeCheckpoint(bytes, isTrustFile);
    reconnect();
  };
  if (id || (await isContinuedHere(bytes))) {
    return use();
  }
  const result = output();
  return note('warn', el('p', t('trust.notContinued')), secondaryButton(t('trust.useAnyway'), result, use), result);
}

function newCheckpointCard() {
  const file = fileField(t('trust.checkpointFile'));
  const id = idField();
  id.required = false;
  const result = output();
  const useButton = actionButton(t('trust.useCheckpoint'), result, async () =>
    useFile(new Uint8Array(await file.read().arrayBuffer()), id.value.trim().toLowerCase()),
  );
  const form = el('form', file.node, el('label', t('trust.checkpointId'), id), useButton);
  return card(t('trust.newCheckpoint'), el('p', t('trust.askCheckpoint')), form, result);
}

function recoveriesCard() {
  const ids = acceptedRecoveries().map((id) => el('code', id));
  if (ids.length === 0) {
    return null;
  }
  return card(t('trust.acceptedRecoveries'), lines(ids), forgetButton(t('trust.forgetRecoveries'), forgetRecoveries));
}

/**
 * Extracts only the certificates, so that a private key included by mistake is not stored.
 * @param {File} file
 */
async function certificatesIn(file) {
  try {
    return readPem(await file.text())
      .map(pemOf)
      .join('');
  } catch (cause) {
    throw new LedgerError('BAD_AUTHORITY', /** @type {Error} */ (cause).message, { cause });
  }
}

async function authoritiesCard() {
  const { authorities } = session.client.trust;
  const trusted = await Promise.all(
    (authorities ? readPem(authorities) : []).map(async ({ name, encoded }) => [
      quotedNames([name]),
      ' SHA-256 ',
      el('code', await sha256(encoded)),
    ]),
  );
  const file = fileField(t('trust.authorityFile'));
  const result = output();
  const trustButton = actionButton(t('trust.useAuthority'), result, async () => {
    trustAuthorities(await certificatesIn(file.read()));
    reconnect();
  });
  return card(
    t('trust.authorities'),
    el('p', t('trust.askAuthority')),
    trusted.length > 0 && [lines(trusted), forgetButton(t('trust.forgetAuthorities'), forgetAuthorities)],
    el('form', file.node, trustButton),
    result,
  );
}

/** @returns {Promise<Screen>} */
export async function trustScreen() {
  const content = [el('div.halves', await basisCard(), newCheckpointCard()), recoveriesCard(), await authoritiesCard()];
  return { title: t('trust.title'), content };
}
