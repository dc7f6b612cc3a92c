// The verifier screen, on the town's site and in a saved copy. It sends no data.
/** @import { Child } from '../../parts.js' */
/** @import { TrustedLedger } from '../ballot/verifier/ledger.js' */
/** @import { Findings } from './verification.js' */
import { checkpointIn, trustAnchor } from '../../js/client/genesis.js';
import { compareWithLedger, readLedgerProof } from '../ballot/verifier/ledger.js';
import { dropField } from '../common/drop-field.js';
import {
  card,
  checkbox,
  disclosure,
  el,
  ensure,
  facts,
  form,
  formatList,
  formatNumber,
  inputField,
  note,
} from '../kit/kit.js';
import { questionChart } from './chart.js';
import { budgetOf } from './chart-rows.js';
import { t } from './texts.js';
import { verdictOf, verification } from './verification.js';

const MAX_PROOF_BYTES = 16 << 20;

/**
 * The file's contents. Its texts are untrusted, so they are shown separately from the result.
 * @param {Findings} findings
 */
function contents({ record: { election, trustees, result, weight, counted, lastEvent }, poll }) {
  const groups = trustees.map(({ threshold, size }) => t('contents.group', { threshold, size }));
  const particulars = facts(
    [t('contents.name'), election.name],
    [t('contents.id'), el('code', election.uuid)],
    [t('contents.trustees'), formatList(groups)],
    [t('contents.weight'), weight === counted ? null : formatNumber(weight)],
    [t('contents.lastEvent'), el('code.whole', lastEvent)],
  );
  const charts = result?.map((counts, place) =>
    questionChart(election.questions[place], counts, weight, poll && budgetOf(poll, place)),
  );
  return [card(t('contents.title'), particulars), charts];
}

/**
 * Shows the trusted ledger, and lets the reader give a trust file or accept one signer.
 * @param {TrustedLedger} ledger is changed
 * @param {() => void} onChange
 */
function trustPanel(ledger, onChange) {
  const { genesis } = ledger;
  /** @param {TrustedLedger['trust']} settings */
  const change = (settings) => {
    ledger.trust = { ...ledger.trust, ...settings };
    onChange();
  };
  /** @type {(values: Record<string, string>, files: Record<string, File>) => Promise<Child>} */
  const run = async (_, { trustFile }) => {
    const trust = await trustFile.text();
    try {
      const { height } = trustAnchor(genesis, checkpointIn(trust));
      change({ trust, checkpoint: undefined });
      return el('p', t('trust.taken', { height }));
    } catch {
      return note('bad', t('trust.badFile'));
    }
  };
  const oneSigner = checkbox(t('trust.oneSigner'), 'oneSigner');
  oneSigner.onchange = () => change({ acceptOneSigner: oneSigner.querySelector('input')?.checked });
  return disclosure(
    t('trust.title'),
    el('p', t('trust.compare')),
    facts([t('trust.name'), genesis.network], [t('trust.id'), el('code.whole', genesis.chainId)]),
    form(inputField(t('trust.file'), 'trustFile', { type: 'file' }), { label: t('trust.use'), run }),
    genesis.config.validators.length === 1 && oneSigner,
  );
}

/**
 * @param {object} options
 * @param {TrustedLedger} [options.ledger] without it, no proof is asked for
 * @param {boolean} options.usesWorkers
 * @param {AbortSignal} [options.signal]
 * @returns {Child}
 */
export function drawVerifier({ ledger: given, ...options }) {
  const ledger = given && { ...given }; // the reader's changes do not reach a saved copy
  const recordField = dropField(t('verify.record'), 'record', { required: true });
  const proofField = dropField(t('verify.proof'), 'proof');
  const { element, verify, stop } = verification(options);

  /** @returns {Promise<Findings>} */
  async function check() {
    const [[file], [proofFile]] = [recordField.files(), proofField.files()];
    if (!ledger || !proofFile) {
      return { record: await verify(() => file) };
    }
    ensure(proofFile.size <= MAX_PROOF_BYTES, 'NoPollProof');
    const reading = proofFile.arrayBuffer().then((content) => readLedgerProof(new Uint8Array(content), ledger));
    const record = await verify(() => reading.then(() => file));
    const rowsOf = await reading;
    const poll = await rowsOf(record.election.uuid);
    await compareWithLedger(record, poll);
    return { record, poll };
  }

  const fields = [recordField.element, ledger && proofField.element, element];
  const checkForm = form(fields, { label: t('verify.button'), run: () => verdictOf(check, contents) });
  const clearResult = () => {
    stop();
    checkForm.lastElementChild?.replaceChildren();
  };
  checkForm.querySelector('form')?.addEventListener('change', clearResult);
  return [el('p.lead', t('verify.lead')), el('div.verifier', checkForm), ledger && trustPanel(ledger, clearResult)];
}
