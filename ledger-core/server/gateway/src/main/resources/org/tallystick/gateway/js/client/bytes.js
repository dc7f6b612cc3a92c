// Encodes and decodes the formats in docs/reference/formats.md. Hashes and ids are hex strings throughout the client.
import { check } from './errors.js';

/**
 * Input for concatenation: a byte array, a single byte, a hex string, or a list of these.
 * @typedef {Uint8Array | number | string | ByteParts} BytePart
 */
/** @typedef {BytePart[]} ByteParts */

/** The sizes of the integers, in bytes. All are big-endian. */
export const U8 = 1;
export const U16 = 2;
export const U32 = 4;
export const U64 = 8;

export const HASH_SIZE = 32;
export const SIGNATURE_SIZE = 64;
export const ZERO_HASH = '00'.repeat(HASH_SIZE);

/** The Ed25519 scheme id, which prefixes a binary key. */
export const ED25519 = 1;

/** The prefix of a key in text format. */
export const KEY_PREFIX = 'ed25519:';

const PUBLIC_KEY_SIZE = 32;
const TAG_SIZE = 16;
const MAX_LIST_SIZE = 65_535;

/**
 * @param {Uint8Array} bytes
 * @returns {string} two lower-case hexadecimal digits for each byte
 */
export function toHex(bytes) {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * @param {string} hex pairs of hexadecimal digits, in either case
 * @returns {Uint8Array<ArrayBuffer>}
 * @throws {LedgerError} MALFORMED for anything else
 */
export function fromHex(hex) {
  const isHex = typeof hex === 'string' && hex.length % 2 === 0 && !/[^0-9a-f]/i.test(hex);
  check(isHex, 'expected pairs of hexadecimal digits');
  return Uint8Array.from({ length: hex.length / 2 }, (_, index) => parseInt(hex.slice(2 * index, 2 * index + 2), 16));
}

/** @param {string} text */
export function utf8(text) {
  return new TextEncoder().encode(text);
}

/**
 * Decodes strictly: throws on malformed UTF-8 and preserves a byte order mark.
 * @param {Uint8Array} bytes
 */
export function fromUtf8(bytes) {
  return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
}

/**
 * @param {BytePart} part
 * @returns {ArrayLike<number>[]}
 */
function chunksOf(part) {
  if (Array.isArray(part)) {
    return part.flatMap(chunksOf);
  }
  if (typeof part === 'string') {
    return [fromHex(part)];
  }
  return typeof part === 'number' ? [[part]] : [part];
}

/**
 * Concatenates bytes.
 * @param {ByteParts} parts
 * @returns {Uint8Array<ArrayBuffer>}
 */
export function join(...parts) {
  const chunks = chunksOf(parts);
  const joined = new Uint8Array(chunks.reduce((size, chunk) => size + chunk.length, 0));
  let offset = 0;
  for (const chunk of chunks) {
    joined.set(chunk, offset);
    offset += chunk.length;
  }
  return joined;
}

/**
 * An unsigned integer.
 * @param {number} size in bytes
 * @param {number | bigint | string} value
 * @returns {string} hexadecimal
 */
export function uint(size, value) {
  const number = BigInt(value);
  check(number >= 0n && number < 1n << BigInt(8 * size), `${value} does not fit ${size} bytes`);
  return number.toString(16).padStart(2 * size, '0');
}

/**
 * Encodes length-prefixed bytes or a count-prefixed list.
 * @param {number} size of the length, in bytes
 * @param {Uint8Array | ByteParts} content
 * @returns {BytePart}
 */
export function sized(size, content) {
  return [uint(size, content.length), content];
}

/**
 * Encodes a `text` of formats.md: length-prefixed UTF-8.
 * @param {string} text
 */
export function sizedText(text) {
  return sized(U16, utf8(text));
}

/**
 * The domain separation tag of a hashed or signed message.
 * @param {string} purpose
 */
export function tag(purpose) {
  return utf8(`tallystick/${purpose}`.padEnd(TAG_SIZE));
}

/**
 * @param {string} hashName as Web Crypto has it
 * @param {BytePart} content
 */
export async function digest(hashName, content) {
  return new Uint8Array(await crypto.subtle.digest(hashName, join(content)));
}

/**
 * @param {ByteParts} parts
 * @returns {Promise<string>} the SHA-256 hash of the joined parts
 */
export async function sha256(...parts) {
  return toHex(await digest('SHA-256', parts));
}

/** Reads fields sequentially. Each method throws MALFORMED if its field is missing or invalid. */
export class ByteReader {
  #bytes;
  #position = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.#bytes = bytes;
  }

  /**
   * Reads a value, rejecting trailing bytes.
   * @template T
   * @param {Uint8Array} bytes
   * @param {(input: ByteReader) => T} read
   * @returns {T}
   */
  static whole(bytes, read) {
    const input = new ByteReader(bytes);
    const value = read(input);
    check(input.isAtEnd, 'trailing bytes after the value');
    return value;
  }

  /** The number of bytes that have been read. */
  get position() {
    return this.#position;
  }

  get isAtEnd() {
    return this.#position === this.#bytes.length;
  }

  /**
   * Returns the bytes read since a position.
   * @param {number} start
   */
  since(start) {
    return this.#bytes.subarray(start, this.#position);
  }

  /**
   * Returns the distance to the next occurrence of a byte; negative if not found.
   * @param {number} byte
   */
  distanceTo(byte) {
    return this.#bytes.indexOf(byte, this.#position) - this.#position;
  }

  /** @param {number} size */
  raw(size) {
    const start = this.#position;
    check(size >= 0 && start + size <= this.#bytes.length, 'unexpected end of input');
    this.#position += size;
    return this.since(start);
  }

  /**
   * Skips an unused field.
   * @param {string} field its name in formats.md
   * @param {number} size
   */
  skip(field, size) {
    check(this.#position + size <= this.#bytes.length, `the bytes end before ${field}`);
    this.#position += size;
  }

  /**
   * Reads a field and checks that it has the expected value.
   * @param {string} field its name in formats.md
   * @param {BytePart} value
   */
  expect(field, value) {
    const expected = join(value);
    check(toHex(this.raw(expected.length)) === toHex(expected), `unexpected ${field}`);
  }

  /**
   * Reads an unsigned integer as a BigInt.
   * @param {number} size
   */
  bigUint(size) {
    return BigInt(`0x${toHex(this.raw(size))}`);
  }

  /**
   * Reads an unsigned integer within JavaScript's safe integer range.
   * @param {number} size
   * @param {number} [max]
   */
  uint(size, max = Number.MAX_SAFE_INTEGER) {
    const value = this.bigUint(size);
    check(value <= max, `${value} is above ${max}`);
    return Number(value);
  }

  /** A byte that is 0 or 1. */
  flag() {
    return this.uint(U8, 1) === 1;
  }

  hash() {
    return toHex(this.raw(HASH_SIZE));
  }

  /** A public key, as `ed25519:HEX`. */
  key() {
    this.expect('signature scheme', ED25519);
    return KEY_PREFIX + toHex(this.raw(PUBLIC_KEY_SIZE));
  }

  /**
   * Reads length-prefixed bytes.
   * @param {number} size of the length
   * @param {number} [max] the greatest length
   */
  bytes(size, max) {
    return this.raw(this.uint(size, max));
  }

  /** @param {number} [max] the greatest length, in bytes */
  text(max) {
    return fromUtf8(this.bytes(U16, max));
  }

  /**
   * Reads a count-prefixed list.
   * @template T
   * @param {number} size of the number
   * @param {() => T} readItem
   * @param {number} [max] the greatest number
   * @returns {T[]}
   */
  list(size, readItem, max = MAX_LIST_SIZE) {
    return Array.from({ length: this.uint(size, max) }, readItem);
  }
}
