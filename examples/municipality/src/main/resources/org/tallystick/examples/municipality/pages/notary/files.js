// How files get into the notary's pages, and how proofs get out.
/** @import { NotarizedFile, NotaryProof } from './proof-file.js' */
import { download, el, ensure, fill, formatList, progressBar, refuse } from '../kit/kit.js';
import { hashFiles } from './hashing.js';
import { MAX_FILES, MAX_PROOF_BYTES, readProof, writeProof } from './proof-file.js';
import { t } from './texts.js';

const MAX_NAMES_SHOWN = 3;

/** @param {File[]} files */
function namesOf(files) {
  if (files.length === 0) {
    return t('files.hint');
  }
  const isFew = files.length <= MAX_NAMES_SHOWN;
  return isFew ? formatList(files.map((file) => file.name)) : t('files.many', { count: files.length });
}

/**
 * A field on which files can be dropped. The browser's own field covers all of it, so keyboard and dropping are its own.
 * @param {string} label
 * @param {string} name
 * @param {{multiple?: boolean, required?: boolean}} [attributes]
 * @returns {{element: HTMLElement, files: () => File[]}}
 */
export function dropField(label, name, attributes) {
  const chosen = el('span.soft', namesOf([]));
  /** @type {() => File[]} */
  const files = () => Array.from(input.files ?? []);
  const onchange = () => fill(chosen, namesOf(files()));
  const input = el('input', { type: 'file', name, onchange, ...attributes });
  return { element: el('label.drop', el('strong', label), chosen, input), files };
}

/** @returns {{element: HTMLElement, hash: (files: File[]) => Promise<NotarizedFile[]>}} a bar, and what moves it */
export function hashingBar() {
  const { element, show } = progressBar(1);
  /** @param {File[]} files */
  const hash = async (files) => {
    ensure(files.length <= MAX_FILES, 'TooManyFiles');
    try {
      return await hashFiles(files, show);
    } catch {
      return refuse('UnreadableFile');
    } finally {
      element.hidden = true;
    }
  };
  return { element, hash };
}

/**
 * @param {File} file
 * @returns {Promise<NotaryProof>} not verified
 * @throws NoNotaryProof
 */
export async function openProof(file) {
  ensure(file.size <= MAX_PROOF_BYTES, 'NoNotaryProof');
  return file
    .arrayBuffer()
    .then((content) => readProof(new Uint8Array(content)))
    .catch(() => refuse('NoNotaryProof'));
}

/**
 * Lets the browser save a proof.
 * @param {NotaryProof} proof
 * @param {string} name of a file that it shows
 */
export function saveProof(proof, name) {
  download(`${name}.notary`, writeProof(proof));
}
