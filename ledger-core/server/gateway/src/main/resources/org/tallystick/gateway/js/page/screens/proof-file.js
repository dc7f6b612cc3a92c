// Verifies a saved proof file, and checks that this ledger still extends its anchor. The file is not uploaded.
import { LedgerError, compareHistory, safeText } from '../../../tallystick.js';
import { actionButton, output, secondaryButton } from '../actions.js';
import { saveButton } from '../anchors.js';
import { fileField } from '../controls.js';
import { card, el, note } from '../elements.js';
import { number, time } from '../formats.js';
import { provenNote } from '../proofs.js';
import { session } from '../session.js';
import { phrase, t } from '../texts.js';

/** @import { Anchor, Proof } from '../../../tallystick.js' */
/** @import { Screen } from '../router.js' */

/** @param {Anchor} anchor */
async function comparison(anchor) {
  const values = { size: number(anchor.size) };
  try {
    const { isExtended, proof } = await compareHistory(session.client, anchor);
    if (isExtended) {
      return note('good', phrase('history.extended', values));
    }
    return note('bad', el('p', phrase('history.differs', values)), saveButton(proof));
  } catch (error) {
    if (/** @type {LedgerError} */ (error).reason === 'NOT_FINAL_YET') {
      return note('bad', phrase('history.shorter', values));
    }
    throw error;
  }
}

/** @param {Anchor} anchor */
function comparisonOffer(anchor) {
  const result = output();
  return [
    el(
      'p',
      secondaryButton(t('history.compare'), result, () => comparison(anchor)),
    ),
    result,
  ];
}

/** @param {Proof} proof */
function contents({ transactions, receipts, values, entries }) {
  const lines = transactions.map(({ id }) => {
    const transaction = { id: el('code', id) };
    const hasOutcome = receipts.some((receipt) => receipt.id === id);
    return hasOutcome ? phrase('proof.fileTransaction', transaction) : phrase('proof.fileNoOutcome', transaction);
  });
  for (const { content, ...entry } of entries) {
    const shown = el('code', safeText(JSON.stringify(content)));
    lines.push(phrase('proof.fileEntry', { ...entry, time: time(entry.time), content: shown }));
  }
  if (values.length > 0) {
    lines.push(phrase('proof.fileValues', { count: number(values.length) }));
  }
  return lines.map((line) => el('p', line));
}

/** @param {File} file */
async function checkFile(file) {
  const proof = await session.client.verifyProof(new Uint8Array(await file.arrayBuffer())).catch((cause) => {
    throw cause.reason === 'BAD_PROOF' ? new LedgerError('BAD_PROOF_FILE', cause.message, { cause }) : cause;
  });
  const { status } = proof.receipts.find((receipt) => receipt.status !== 'SUCCEEDED') ?? {};
  const events = proof.receipts.flatMap((receipt) => receipt.events);
  return [provenNote({ ...proof, status, events }, contents(proof)), proof.anchor && comparisonOffer(proof.anchor)];
}

/** @returns {Promise<Screen>} */
export async function proofFileScreen() {
  const file = fileField(t('proof.file'));
  const result = output();
  const checkButton = actionButton(t('proof.checkFile'), result, () => checkFile(file.read()));
  const form = el('form', file.node, checkButton);
  return { title: t('proof.fileTitle'), content: card(null, el('p', t('proof.fileHint')), form, result) };
}
