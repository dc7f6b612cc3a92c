// Hashes the user's files in the browser, in bounded memory.
/** @import { NotarizedFile } from './proof-file.js' */
import { toHex } from '../../tallystick.js';
import { StreamHash } from './sha256.js';

/**
 * Files up to this size are read in one go and hashed with Web Crypto. Larger files are read in chunks of this size.
 */
const PIECE_BYTES = 8 << 20;

/**
 * @param {Blob} file
 * @param {(bytes: number) => void} onRead
 * @returns {Promise<string>}
 */
async function digestOf(file, onRead) {
  if (file.size <= PIECE_BYTES) {
    const digest = await crypto.subtle.digest('SHA-256', await file.arrayBuffer());
    onRead(file.size);
    return toHex(new Uint8Array(digest));
  }
  const hash = new StreamHash();
  for (let start = 0; start < file.size; start += PIECE_BYTES) {
    const piece = await file.slice(start, start + PIECE_BYTES).arrayBuffer();
    hash.add(new Uint8Array(piece));
    onRead(piece.byteLength);
  }
  return hash.finish();
}

/**
 * @param {File[]} files
 * @param {(share: number) => void} [onProgress] gets the part of all bytes that is done, from 0 to 1
 * @returns {Promise<NotarizedFile[]>} in the same order
 * @throws {DOMException} for a folder, and for a file that has changed since it was chosen
 */
export async function hashFiles(files, onProgress = () => {}) {
  const total = files.reduce((sum, file) => sum + file.size, 0);
  let done = 0;
  /** @param {number} bytes */
  const onRead = (bytes) => {
    done += bytes;
    onProgress(total === 0 ? 1 : done / total);
  };
  const hashed = [];
  for (const file of files) {
    hashed.push({ name: file.name, size: file.size, digest: await digestOf(file, onRead) });
  }
  return hashed;
}
