// Runs a verification with a progress bar, and displays the result.
/** @import { Child } from '../../parts.js' */
/** @import { ProvenPoll } from '../ballot/relays.js' */
/** @import { Progress, VerifiedRecord } from '../ballot/verifier/verify.js' */
import { LedgerError } from '../../tallystick.js';
import { verifyRecord } from '../ballot/verifier/verify.js';
import { checkInWorker } from '../ballot/verifier/workers.js';
import { el, fill, note, organisationNames, problem, progressBar } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{record: VerifiedRecord, poll?: ProvenPoll}} Findings the poll is there if the record agrees with it */

const MAX_WORKERS = 8;

/** Below this file size, an extra worker is not worthwhile. */
const BYTES_A_WORKER = 100_000;

/** Errors that get a plain-language summary before the technical message. */
const FAULTS = /** @type {const} */ ({
  file: ['ARCHIVE', 'MALFORMED', 'CHAIN', 'ORDER', 'POINT', 'SCALAR'],
  key: ['TRUSTEES', 'ELECTION_KEY'],
  list: ['CREDENTIAL_LIST'],
  voter: ['UNLISTED_CREDENTIAL', 'SIGNATURE', 'REPLAY'],
  ballot: ['OTHER_ELECTION', 'CHOICE_PROOF', 'BLANK_PROOF', 'OVERALL_PROOF'],
  tally: ['TALLY'],
  result: ['DECRYPTION', 'TOO_FEW_DECRYPTIONS', 'RESULT'],
  proof: ['BAD_PROOF', 'NOT_LINKED'],
  otherRecord: ['OTHER_POLL', 'OTHER_RECORD'],
  otherFigures: ['OTHER_FIGURES'],
});

/** These outcomes are inconclusive: the record may or may not be valid. */
const UNDECIDED = ['UNSUPPORTED', 'TOO_LARGE'];

/** @param {Blob} file */
function workersFor({ size }) {
  const wanted = Math.min(navigator.hardwareConcurrency || 1, MAX_WORKERS, Math.ceil(size / BYTES_A_WORKER));
  return { checker: checkInWorker, shares: Math.max(1, wanted) };
}

/**
 * Returns a progress bar with a cancel button, and its update function.
 * @param {{usesWorkers: boolean, signal?: AbortSignal}} options the signal stops it too
 */
export function verification({ usesWorkers, signal }) {
  const bar = progressBar(1);
  const words = el('p.soft');
  let running = new AbortController();
  const stop = () => running.abort();
  signal?.addEventListener('abort', stop);
  const element = el(
    'div',
    { hidden: true },
    bar.element,
    words,
    el('button', { type: 'button', onclick: stop }, t('progress.stop')),
  );

  /** @param {Progress} progress */
  function onProgress({ step, done, total }) {
    bar.show(total > 0 ? done / total : 0);
    fill(words, t(`progress.${step}`, { done, total }));
  }

  /**
   * @param {(stop: AbortSignal) => Blob | Promise<Blob>} source of the record
   * @returns {Promise<VerifiedRecord>}
   */
  async function verify(source) {
    running = new AbortController();
    element.hidden = false;
    onProgress({ step: 'READING', done: 0, total: 0 });
    try {
      const file = await source(running.signal);
      return await verifyRecord(file, { onProgress, signal: running.signal, ...(usesWorkers && workersFor(file)) });
    } catch (error) {
      throw running.signal.aborted ? running.signal.reason : error;
    } finally {
      element.hidden = true;
    }
  }

  return { element, verify, stop };
}

/**
 * Shows green only if the record matches the ledger and is complete.
 * @param {Findings} findings
 * @returns {[string, string]} tone and sentence
 */
function conclusion({ record, poll }) {
  if (record.result) {
    return poll ? ['good', t('valid.right')] : ['warn', t('valid.inItself')];
  }
  if (poll?.head.phase === 'ANNULLED') {
    return ['good', t('valid.annulled')];
  }
  return poll?.head.phase === 'VOID' ? ['good', t('valid.void')] : ['warn', t('valid.soFar')];
}

/** @param {Findings} findings */
function validWords({ record, poll }) {
  const { ballots, counted, credentials, result } = record;
  const checked = [
    ballots > 0 ? t('valid.ballots', { count: ballots, credentials }) : t('valid.noBallots'),
    counted < ballots && t('valid.replaced', { count: ballots - counted }),
    result ? t(poll ? 'valid.result' : 'valid.resultInItself') : t('valid.noResult'),
    poll && t('valid.ledger', { names: organisationNames(poll.proof.signers), time: poll.proof.time }),
  ];
  const annulment = poll?.head.interventions.annulment;
  const [tone, sentence] = conclusion({ record, poll });
  return note(
    tone,
    el('strong', sentence),
    el(
      'ul',
      checked.map((line) => line && el('li', line)),
    ),
    !poll && el('p', t('valid.noLedger')),
    poll?.proof.soleSigner && el('p', t('valid.soleSigner', { name: organisationNames(poll.proof.signers) })),
    annulment && el('p', t('poll.annulment', annulment)),
    poll?.proof.recoveries.map(({ height }) => el('p', t('origin.recovery', { height }))),
    el('p', t('valid.onlyPeople')),
  );
}

/** @param {unknown} error */
function faultWords(error) {
  if (error instanceof DOMException) {
    return note('warn', t(error.name === 'AbortError' ? 'verdict.stopped' : 'verdict.unreadable'));
  }
  if (!(error instanceof LedgerError)) {
    throw error;
  }
  if (error.recovery) {
    return problem(error);
  }
  if (error.signer) {
    return note('bad', el('strong', t('verdict.oneSigner', { name: organisationNames([error.signer]) })));
  }
  const detail = el('small', { lang: 'en' }, `${error.reason}: ${error.message}`);
  if (UNDECIDED.includes(error.reason)) {
    return note('warn', el('strong', t('verdict.undecided')), detail);
  }
  const kinds = /** @type {(keyof FAULTS)[]} */ (Object.keys(FAULTS));
  const kind = kinds.find((name) => FAULTS[name].some((fault) => fault === error.reason));
  if (!kind) {
    throw error;
  }
  return note(
    'bad',
    el('strong', t('verdict.wrong')),
    el('p', t(`fault.${kind}`)),
    el('p', t('verdict.report')),
    detail,
  );
}

/**
 * @param {() => Promise<Findings>} check
 * @param {(findings: Findings) => Child} [more] what follows the verdict on a valid record
 * @returns {Promise<Child>}
 */
export function verdictOf(check, more) {
  return check().then((findings) => [validWords(findings), more?.(findings)], faultWords);
}
