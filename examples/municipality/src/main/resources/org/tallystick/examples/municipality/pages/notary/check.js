// The verification screen, on the town's site and in a saved copy. Verification sends no data.
/** @import { Child } from '../../parts.js' */
/** @import { Anchor, Genesis, LedgerError, Trust } from '../../tallystick.js' */
/** @import { NotarizedFile, NotaryProof } from './proof-file.js' */
/** @import { Proven } from './verdict.js' */
import { anchorNote } from '../../js/page/anchors.js';
import { safeText } from '../../tallystick.js';
import { dropField } from '../common/drop-field.js';
import {
  card,
  disclosure,
  el,
  facts,
  form,
  formatMoment,
  formatSecond,
  lines,
  note,
  organisationNames,
  problem,
  selectField,
} from '../kit/kit.js';
import { hashingBar, openProof, saveProof } from './files.js';
import { proofForOne } from './proof-file.js';
import { t } from './texts.js';
import { compareFiles, existedBy, verifyNotarized } from './verdict.js';

/**
 * @typedef {object} Checker
 * @property {Genesis} genesis
 * @property {() => Trust} trust
 * @property {(proof: NotaryProof, name: string) => Child} [services] what the town can add to a proof
 */

const MAX_LINES = 20;

/**
 * File names are untrusted, and must not imitate or reorder the result text.
 * @param {string} name
 */
function quoted(name) {
  return safeText(JSON.stringify(name));
}

/** @param {string[]} items */
function firstLines(items) {
  const more = items.length - MAX_LINES;
  return [lines(items.slice(0, MAX_LINES)), more > 0 && el('p.soft', t('check.more', { count: more }))];
}

/**
 * Says who vouches for the time of the result, without a time of its own.
 * @param {Anchor | null | undefined} anchor
 * @returns {HTMLElement}
 */
export function witnessNote(anchor) {
  if (!anchor) {
    return el('p', t('check.noAnchor'));
  }
  const earliest = anchor.receipts.find(({ status, time }) => status === 'CONFIRMED' && time === anchor.existedBy);
  return earliest
    ? el('p', t('check.witnessed', { witness: quoted(earliest.witness ?? '') }))
    : note('warn', t('check.unconfirmed'));
}

/**
 * The times behind the result, for a reader who wants to trace it.
 * @param {Proven} proven
 */
function timeEvidence({ entry, ledger }) {
  return (
    ledger.anchor &&
    disclosure(
      t('check.evidence'),
      el('p', t('check.recorded', { time: formatSecond(entry.time) })),
      anchorNote(ledger.anchor, false, formatSecond),
    )
  );
}

/**
 * The overall result. It is green only if every selected file is in the proof.
 * @param {Proven} proven
 * @param {NotarizedFile[]} given
 */
function conclusion(proven, given) {
  const { entry, files, ledger } = proven;
  const time = formatMoment(existedBy(proven));
  if (given.length === 0) {
    const names = files.map((file) => quoted(file.name)).sort();
    return note('warn', el('strong', t('check.notCompared')), el('p', t('check.covers', { time })), firstLines(names));
  }
  const compared = compareFiles(files, given);
  const differing = compared.filter(({ provenAs }) => provenAs === null).map(({ name }) => quoted(name));
  if (differing.length > 0) {
    return note('bad', el('strong', t('check.differs', { count: differing.length })), firstLines(differing));
  }
  const names = compared.map(({ name, provenAs }) =>
    provenAs === name ? quoted(name) : t('check.renamed', { name: quoted(name), earlier: quoted(provenAs ?? '') }),
  );
  const existed = t('check.existed', { count: given.length, time });
  return [
    note('good', el('strong', existed), firstLines(names)),
    entry.version > 1 && el('p', t('check.version', { version: entry.version })),
    witnessNote(ledger.anchor),
  ];
}

/** @param {string | null} hash */
function hashCode(hash) {
  return hash && el('code.whole', hash);
}

/** @param {Proven} proven */
function particulars({ proof, entry, ledger }) {
  const details = facts(
    [t('check.root'), hashCode(proof.root)],
    [t('check.signer'), hashCode(proof.signer) ?? t('check.unsigned')],
    [t('check.follows'), hashCode(entry.follows)],
    [t('check.block'), String(entry.height)],
  );
  return [
    ledger.recoveries.map(({ height }) => note('warn', t('check.recovery', { height }))),
    ledger.soleSigner && el('p', t('check.soleSigner', { name: organisationNames(ledger.signers) })),
    disclosure(t('check.details'), el('p', t('check.attested', { names: organisationNames(ledger.signers) })), details),
  ];
}

/** @param {Proven} proven */
function cutForm({ proof, files }) {
  const sorted = files.toSorted((first, second) => first.name.localeCompare(second.name));
  const options = Object.fromEntries(sorted.map((file, index) => [index, safeText(file.name)]));
  /** @param {Record<string, string>} values */
  const run = async ({ shown }) => {
    const file = sorted[Number(shown)];
    saveProof(await proofForOne(proof, file), file.name);
    return el('p', t('cut.saved'));
  };
  const fields = [el('p', t('cut.lead')), selectField(t('cut.which'), 'shown', options)];
  return disclosure(t('cut.title'), form(fields, { label: t('cut.button'), run }));
}

/**
 * @param {LedgerError} error
 * @returns {HTMLElement}
 */
function unproven(error) {
  if (error.reason === 'RECOVERY_NOT_ACCEPTED') {
    return problem(error);
  }
  if (error.signer) {
    return note('bad', el('strong', t('check.oneSigner', { name: organisationNames([error.signer]) })));
  }
  return note('bad', el('strong', t('check.unproven')), el('small', { lang: 'en' }, error.message));
}

/**
 * @param {Checker} checker
 * @returns {Child}
 */
export function drawCheck({ genesis, trust, services }) {
  const proofField = dropField(t('check.proof'), 'proof', { required: true });
  const documents = dropField(t('check.documents'), 'documents', { multiple: true });
  const bar = hashingBar();
  const run = async () => {
    const [file] = proofField.files();
    const proof = await openProof(file);
    const offers = services?.(proof, file.name.replace(/\.notary$/, ''));
    const given = await bar.hash(documents.files());
    return verifyNotarized(proof, genesis, trust()).then(
      (proven) => [
        conclusion(proven, given),
        particulars(proven),
        timeEvidence(proven),
        proven.files.length > 1 && cutForm(proven),
        offers,
      ],
      (error) => [unproven(error), offers],
    );
  };
  const checkForm = form([proofField.element, documents.element, bar.element], { label: t('check.button'), run });
  // Clear the result when the selected files change.
  checkForm.querySelector('form')?.addEventListener('change', () => checkForm.lastElementChild?.replaceChildren());
  return [el('p.lead', t('check.lead')), card(null, checkForm)];
}
