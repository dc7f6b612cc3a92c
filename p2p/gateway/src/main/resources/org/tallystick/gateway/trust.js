// What this browser trusts when it checks proofs: the genesis or a checkpoint, and the recoveries that its user accepted.
import { LedgerError, readCheckpoint, toHex } from './tallystick.js';
import {
  acceptedRecoveries,
  action,
  card,
  checkpointKey,
  el,
  facts,
  lines,
  number,
  output,
  quotedNames,
  session,
  storedTrust,
  t,
} from './parts.js';

/** Connects again, so that nothing which was proven under the earlier trust is used any more. */
function reconnect() {
  dispatchEvent(new Event('keychange'));
}

/** Reads a checkpoint of this ledger. Its `id` is the hash of the whole file, as `tallystick checkpoint` prints it. */
async function read(bytes) {
  let checkpoint;
  try {
    checkpoint = readCheckpoint(bytes);
  } catch (cause) {
    throw new LedgerError('BAD_CHECKPOINT', cause.message, { cause });
  }
  if (checkpoint.chainId !== session.client.chainId) {
    throw new LedgerError('BAD_CHECKPOINT', `it is of the ledger ${checkpoint.chainId}`);
  }
  return { ...checkpoint, id: toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', bytes))) };
}

function members({ epoch, validators, governors }) {
  const names = (all) => (all.length > 0 ? quotedNames(all.map(({ name }) => name).sort()) : null);
  return [
    [t('epoch'), number(epoch)],
    [t('validators'), names(validators)],
    [t('governors'), names(governors)],
  ];
}

async function anchorCard() {
  const { chainId, genesis } = session.client;
  const { checkpoint } = storedTrust(chainId);
  if (!checkpoint) return card(t('fromGenesis'), el('p', t('genesisHint')), facts(...members(genesis.config)));
  const { id, height, config } = await read(checkpoint);
  const result = output();
  const forget = action(
    'forgetCheckpoint',
    result,
    async () => {
      localStorage.removeItem(checkpointKey(chainId));
      reconnect();
    },
    false,
  );
  return card(
    t('fromCheckpoint'),
    el('p', t('checkpointHint')),
    facts([t('id'), el('code', id)], [t('block'), number(height)], ...members(config)),
    el('p', forget),
    result,
  );
}

/** Asks for the id as well: a file that came with a forged proof must not be enough. */
function checkpointForm() {
  const file = el('input', { type: 'file', required: true });
  const id = el('input', { type: 'text', required: true, autocomplete: 'off', spellcheck: 'false' });
  const result = output();
  const use = action('useCheckpoint', result, async () => {
    const bytes = new Uint8Array(await file.files[0].arrayBuffer());
    if ((await read(bytes)).id !== id.value.trim().toLowerCase()) {
      throw new LedgerError('BAD_CHECKPOINT', 'the file has another id');
    }
    localStorage[checkpointKey(session.client.chainId)] = toHex(bytes);
    reconnect();
  });
  return card(
    t('newCheckpoint'),
    el('p', t('askCheckpoint')),
    el('form', el('label', t('checkpointFile'), file), el('label', t('checkpointId'), id), use),
    result,
  );
}

function recoveriesCard() {
  const ids = acceptedRecoveries();
  const result = output();
  const forget = action(
    'forgetRecoveries',
    result,
    async () => {
      localStorage.removeItem('recoveries');
      reconnect();
    },
    false,
  );
  return (
    ids.length > 0 && card(t('acceptedRecoveries'), lines(ids.map((id) => el('code', id))), el('p', forget), result)
  );
}

/**
 * The screen on which a user gives and withdraws trust.
 * @returns {Promise<Array>} its title, then its content
 */
export async function trust() {
  return [t('trust'), el('div.halves', await anchorCard(), checkpointForm()), recoveriesCard()];
}
