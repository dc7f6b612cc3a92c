// Reads the tar archive of a record. It keeps only one window of the file in memory.
import { fromUtf8, toHex } from '../../../js/client/bytes.js';
import { check } from '../../../js/client/errors.js';

/**
 * Where the content of an entry stands in the file.
 * @typedef {{name: string, start: number, size: number}} Place
 */

/** @typedef {Place & {content: Uint8Array<ArrayBuffer>}} Entry */

/** The largest entry. The longest list of credentials must fit. */
export const MAX_ENTRY_BYTES = 64 << 20;

const BLOCK = 512;
const WINDOW_BYTES = 4 << 20;
const OCTAL = 8;

/** The fields of a header that are read, each from a place and before another. */
const FIELDS = { name: [0, 100], size: [124, 136], checksum: [148, 156], type: [156, 157] };
const PLAIN_FILE = '0';

/**
 * @param {Blob} file
 * @returns {(start: number, size: number) => Promise<Uint8Array<ArrayBuffer>>} for places that ascend
 */
function windowOn(file) {
  let [windowStart, window] = [0, new Uint8Array()];
  return async (start, size) => {
    check(start + size <= file.size, 'the file ends within an entry', 'ARCHIVE');
    if (start + size > windowStart + window.length) {
      windowStart = start;
      window = new Uint8Array(await file.slice(start, start + Math.max(size, WINDOW_BYTES)).arrayBuffer());
    }
    return window.slice(start - windowStart, start - windowStart + size);
  };
}

/** @param {Uint8Array} header */
function readHeader(header) {
  const field = (/** @type {number[]} */ [from, to]) =>
    String.fromCharCode(...header.subarray(from, to)).replace(/[\0 ]+$/, '');
  const octal = (/** @type {number[]} */ range) => (/^[0-7]+$/.test(field(range)) ? parseInt(field(range), OCTAL) : NaN);
  const [from, to] = FIELDS.checksum;
  const checksum = header.slice().fill(' '.charCodeAt(0), from, to).reduce((sum, byte) => sum + byte, 0);
  const size = octal(FIELDS.size);
  const isHeader = octal(FIELDS.checksum) === checksum && field(FIELDS.type) === PLAIN_FILE && size >= 0;
  check(isHeader, 'the file is not an archive of plain files', 'ARCHIVE');
  check(size <= MAX_ENTRY_BYTES, `an entry has more than ${MAX_ENTRY_BYTES} bytes`, 'TOO_LARGE');
  return { name: field(FIELDS.name), size };
}

/**
 * @param {Blob} file
 * @returns {AsyncGenerator<Entry>}
 * @throws {LedgerError} ARCHIVE, TOO_LARGE
 */
export async function* entriesOf(file) {
  const read = windowOn(file);
  let position = 0;
  while (position < file.size) {
    const { name, size } = readHeader(await read(position, BLOCK));
    const start = position + BLOCK;
    const padded = await read(start, Math.ceil(size / BLOCK) * BLOCK);
    const isClean = padded.subarray(size).every((byte) => byte === 0);
    check(isClean, 'an entry is followed by other bytes than zeros', 'ARCHIVE');
    position = start + padded.length;
    yield { name, start, size, content: padded.subarray(0, size) };
  }
}

/**
 * The hash of an entry other than the first.
 * @param {Entry} entry
 * @returns {Promise<string>}
 * @throws {LedgerError} ARCHIVE unless it is in the entry's name
 */
export async function checkedHash({ name, content }) {
  const hash = toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', content)));
  const isNamed = name === `${hash}.data.json` || name === `${hash}.event.json`;
  check(isNamed, 'an entry is not named by the hash of its content', 'ARCHIVE');
  return hash;
}

/**
 * @param {Uint8Array} content
 * @throws {LedgerError} MALFORMED unless it is UTF-8
 */
export function textOf(content) {
  try {
    return fromUtf8(content);
  } catch {
    check(false, 'an entry is not UTF-8');
  }
}

/**
 * Reads an entry a second time, and checks that it has not changed.
 * @param {Blob} file
 * @param {Place} place
 * @returns {Promise<string>}
 */
export async function readAgain(file, place) {
  const content = new Uint8Array(await file.slice(place.start, place.start + place.size).arrayBuffer());
  await checkedHash({ ...place, content });
  return textOf(content);
}
