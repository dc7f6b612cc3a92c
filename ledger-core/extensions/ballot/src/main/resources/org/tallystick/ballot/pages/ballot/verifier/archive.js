// Reads the tar archive of a record. It keeps only one window of the file in memory.
import { toHex } from '../../../js/client/bytes.js';
import { check } from '../../../js/client/errors.js';
import { textOf } from '../json.js';

/**
 * The location of an entry's content in the file.
 * @typedef {{name: string, start: number, size: number}} Place
 */

/** @typedef {Place & {content: Uint8Array<ArrayBuffer>}} Entry */

/** Maximum entry size. Must accommodate the longest credential list. */
const MAX_ENTRY_BYTES = 40 << 20;

const BLOCK = 512;
const WINDOW_BYTES = 4 << 20;
const OCTAL = 8;

/** The only header format that Belenios writes. Its groups are the name, the size and the checksum. */
const HEADER = /^([A-Za-z0-9.]{1,99})\0+0000644\0(?:0000000\0){2}([0-7]{11})\0[0-7]{11}\0([0-7]{6})\0 0\0{355}$/;
const CHECKSUM_FIELD = [148, 156];
const SPACE = 0x20;

/**
 * @param {Blob} file
 * @returns {(start: number, size: number) => Promise<Uint8Array<ArrayBuffer>>} for ascending offsets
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
  const [, name, octalSize, checksum] = HEADER.exec(String.fromCharCode(...header)) ?? [];
  const sum = header
    .slice()
    .fill(SPACE, ...CHECKSUM_FIELD)
    .reduce((total, byte) => total + byte, 0);
  check(parseInt(checksum, OCTAL) === sum, 'the file is not an archive of Belenios', 'ARCHIVE');
  const size = parseInt(octalSize, OCTAL);
  check(size <= MAX_ENTRY_BYTES, `an entry has more than ${MAX_ENTRY_BYTES} bytes`, 'TOO_LARGE');
  return { name, size };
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
