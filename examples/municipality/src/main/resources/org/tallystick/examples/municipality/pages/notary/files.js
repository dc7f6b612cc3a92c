// File input and proof download for the notary UI.
/** @import { NotarizedFile, NotaryProof } from './proof-file.js' */
import { download, ensure, progressBar, refuse } from '../kit/kit.js';
import { hashFiles } from './hashing.js';
import { MAX_FILES, MAX_PROOF_BYTES, readProof, writeProof } from './proof-file.js';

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
 * Downloads a proof.
 * @param {NotaryProof} proof
 * @param {string} name of a file that it shows
 */
export function saveProof(proof, name) {
  download(`${name}.notary`, writeProof(proof));
}
