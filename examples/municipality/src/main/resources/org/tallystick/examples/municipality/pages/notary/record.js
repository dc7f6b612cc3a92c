// The owner's screen. Only a root and a signature leave the browser, and nothing is stored locally.
/** @import { Child } from '../../parts.js' */
/** @import { Key } from '../../tallystick.js' */
/** @import { NotaryProof } from './proof-file.js' */
/** @import { Proven } from './verdict.js' */
import { forFetchedProof } from '../../js/client/proofs.js';
import { fromHex } from '../../tallystick.js';
import { dropField } from '../common/drop-field.js';
import {
  buttons,
  card,
  checkbox,
  codeBlock,
  codeField,
  disclosure,
  el,
  ensure,
  form,
  formatMoment,
  keyOfCode,
  linkButton,
  newCode,
  note,
  read,
  session,
  showForPrinting,
  showStep,
  signFreshStatement,
  ticket,
  write,
} from '../kit/kit.js';
import { hashingBar, openProof, saveProof } from './files.js';
import { prepareProof } from './proof-file.js';
import { t } from './texts.js';
import { existedBy, verifyNotarized } from './verdict.js';

/**
 * The signer of a root, and the root's predecessor.
 * @typedef {{key: Key, follows: string | null}} Owner
 */

const CODE_KIND = 'N';
const CODE_PURPOSE = 'notary';

/**
 * Returns the same files with a verified ledger proof as of the latest block.
 * @param {NotaryProof} proof
 * @returns {Promise<Proven>}
 */
export async function proveNow(proof) {
  const ledgerProof = fromHex(await read('ProveRoot', { root: proof.root, signer: proof.signer }));
  return verifyNotarized({ ...proof, ledgerProof }, session.client.genesis, forFetchedProof(session.client.trust));
}

/**
 * @param {string} root
 * @param {Owner | null} owner
 */
async function send(root, owner) {
  if (!owner) {
    return write('RecordRoot', { root });
  }
  const { key, follows } = owner;
  return write('RecordSignedRoot', {
    signed: await signFreshStatement(session.client, 'notary', 'Ownership', { root, follows }, key),
  });
}

/**
 * @param {File} earlierProof
 * @param {string} code
 * @returns {Promise<Owner>}
 */
async function ownerOf(earlierProof, code) {
  const earlier = await openProof(earlierProof);
  ensure(earlier.signer, 'EarlierUnsigned');
  const key = await keyOfCode(code, CODE_PURPOSE);
  ensure(key.account === earlier.signer, 'OtherOwnersCode');
  return { key, follows: earlier.root };
}

/** @param {string} code */
function codeNote(code) {
  const print = () => showForPrinting(ticket(t('notary.title'), el('p', t('done.keepCode')), codeBlock(code)));
  return note('warn', t('done.keepCode'), codeBlock(code), buttons({ label: t('done.printCode'), run: print }));
}

/**
 * @param {Proven} proven
 * @param {string} name for the proof
 * @param {string | null} code if it is new
 */
function recorded(proven, name, code) {
  const { proof, entry, files } = proven;
  const sentence = t('done.recorded', { count: files.length, time: formatMoment(existedBy(proven)) });
  return card(
    null,
    note('good', el('strong', sentence), entry.version > 1 && el('p', t('done.version', { version: entry.version }))),
    el('p', t('done.keepProof', { name: `${name}.notary` })),
    buttons({ label: t('done.saveAgain'), run: () => saveProof(proof, name) }),
    code && codeNote(code),
    el('p', t('done.anchorLater')),
    el('p', linkButton('notary/check', t('check.title'))),
  );
}

/**
 * A form that notarises files. A retry reuses the same salts, so a root that was already received is not lost.
 * @param {HTMLElement} region is replaced by the result
 * @param {Child} fields besides the files
 * @param {(values: Record<string, string>) => Promise<{owner: Owner | null, code: string | null}>} signing
 */
function recordForm(region, fields, signing) {
  const documents = dropField(t('record.documents'), 'documents', { multiple: true, required: true });
  const bar = hashingBar();
  /** @type {{subject: string, proof: NotaryProof} | undefined} */
  let attempt;
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    const { owner, code } = await signing(values);
    const files = await bar.hash(documents.files());
    const signer = owner?.key.account ?? null;
    const subject = JSON.stringify([files, signer, owner?.follows]);
    if (attempt?.subject !== subject) {
      attempt = { subject, proof: await prepareProof(files, signer) };
    }
    await send(attempt.proof.root, owner);
    const proven = await proveNow(attempt.proof);
    saveProof(proven.proof, files[0].name);
    showStep(region, recorded(proven, files[0].name, code));
  };
  return form([documents.element, fields, bar.element], { label: t('record.button'), run });
}

/** @returns {Child} */
export function drawRecord() {
  const region = el('div');
  const code = newCode(CODE_KIND);
  /** @param {Record<string, string>} values */
  const signing = async ({ signed }) =>
    signed ? { owner: { key: await keyOfCode(code, CODE_PURPOSE), follows: null }, code } : { owner: null, code: null };
  const wantsVersions = checkbox(t('record.signed'), 'signed', { checked: true });
  region.append(el('p.lead', t('record.lead')), card(null, recordForm(region, wantsVersions, signing)));
  return [region, disclosure(t('record.how'), el('p', t('record.howSent')), el('p', t('record.howLimits')))];
}

/** @returns {Child} */
export function drawNextVersion() {
  const region = el('div');
  const earlier = dropField(t('version.earlier'), 'earlier', { required: true });
  /** @param {Record<string, string>} values */
  const signing = async ({ code }) => ({ owner: await ownerOf(earlier.files()[0], code), code: null });
  const fields = [earlier.element, codeField(t('version.code'), 'code')];
  region.append(el('p.lead', t('version.lead')), card(null, recordForm(region, fields, signing)));
  return region;
}
