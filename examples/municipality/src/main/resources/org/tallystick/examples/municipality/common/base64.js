// Bytes travel in JSON and in QR codes as Base64.
import { ensure } from './errors.js';

/** In Base64, a larger file would exceed the 4 MiB that the gateway accepts. */
const MAX_FILE_BYTES = 3_100_000;

/**
 * @param {Uint8Array} bytes
 * @returns {string}
 */
export function toBase64(bytes) {
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/**
 * @param {string} text
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function fromBase64(text) {
  return Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
}

/**
 * The content of a file, for an upload.
 * @param {Blob} file
 * @returns {Promise<string>}
 * @throws TOO_LARGE if the gateway would not accept it
 */
export async function fileToBase64(file) {
  ensure(file.size < MAX_FILE_BYTES, 'TOO_LARGE');
  return toBase64(new Uint8Array(await file.arrayBuffer()));
}
