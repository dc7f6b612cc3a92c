// Streaming SHA-256 (FIPS 180-4). Web Crypto can only hash data that is entirely in memory.
import { toHex } from '../../tallystick.js';

const BLOCK_BYTES = 64;
const LENGTH_BYTES = 8;
const ROUNDS = 64;

/** The first 32 bits of the fractional parts of the square roots of the first 8 primes. */
const INITIAL_STATE = [0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19];

/** Likewise for the cube roots of the first 64 primes. */
const ROUND_CONSTANTS = Int32Array.from([
  0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5, 0xd807aa98,
  0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174, 0xe49b69c1, 0xefbe4786,
  0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da, 0x983e5152, 0xa831c66d, 0xb00327c8,
  0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967, 0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13,
  0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85, 0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819,
  0xd6990624, 0xf40e3585, 0x106aa070, 0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a,
  0x5b9cca4f, 0x682e6ff3, 0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7,
  0xc67178f2,
]);

/**
 * @param {number} word
 * @param {number} bits
 */
function rotateRight(word, bits) {
  return (word >>> bits) | (word << (32 - bits));
}

/**
 * Section 6.2.2, step 1.
 * @param {Int32Array} schedule
 * @param {DataView} input
 * @param {number} offset of a block
 */
function expand(schedule, input, offset) {
  for (let index = 0; index < 16; index++) {
    schedule[index] = input.getInt32(offset + 4 * index);
  }
  for (let index = 16; index < ROUNDS; index++) {
    const early = schedule[index - 15];
    const late = schedule[index - 2];
    const sigma0 = rotateRight(early, 7) ^ rotateRight(early, 18) ^ (early >>> 3);
    const sigma1 = rotateRight(late, 17) ^ rotateRight(late, 19) ^ (late >>> 10);
    schedule[index] = (schedule[index - 16] + sigma0 + schedule[index - 7] + sigma1) | 0;
  }
}

/**
 * Section 6.2.2, steps 2 to 4, using the standard's names for the working variables.
 * @param {Int32Array} state
 * @param {Int32Array} schedule
 */
function compress(state, schedule) {
  let a = state[0];
  let b = state[1];
  let c = state[2];
  let d = state[3];
  let e = state[4];
  let f = state[5];
  let g = state[6];
  let h = state[7];
  for (let round = 0; round < ROUNDS; round++) {
    const sum1 = rotateRight(e, 6) ^ rotateRight(e, 11) ^ rotateRight(e, 25);
    const sum0 = rotateRight(a, 2) ^ rotateRight(a, 13) ^ rotateRight(a, 22);
    const t1 = (h + sum1 + ((e & f) ^ (~e & g)) + ROUND_CONSTANTS[round] + schedule[round]) | 0;
    const t2 = (sum0 + ((a & b) ^ (a & c) ^ (b & c))) | 0;
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + t2) | 0;
  }
  state[0] += a;
  state[1] += b;
  state[2] += c;
  state[3] += d;
  state[4] += e;
  state[5] += f;
  state[6] += g;
  state[7] += h;
}

/** Incrementally hashes chunks of any size. */
export class StreamHash {
  #state = Int32Array.from(INITIAL_STATE);
  #schedule = new Int32Array(ROUNDS);

  /** Buffered bytes of an incomplete block. */
  #rest = new Uint8Array(0);
  #size = 0;

  /** @param {Uint8Array} piece */
  add(piece) {
    const bytes = new Uint8Array(this.#rest.length + piece.length);
    bytes.set(this.#rest);
    bytes.set(piece, this.#rest.length);
    const input = new DataView(bytes.buffer);
    let offset = 0;
    for (; offset + BLOCK_BYTES <= bytes.length; offset += BLOCK_BYTES) {
      expand(this.#schedule, input, offset);
      compress(this.#state, this.#schedule);
    }
    this.#rest = bytes.slice(offset);
    this.#size += piece.length;
  }

  /** @returns {string} the hash in hexadecimal; nothing can be added after it */
  finish() {
    const zeros = (2 * BLOCK_BYTES - LENGTH_BYTES - 1 - this.#rest.length) % BLOCK_BYTES;
    const padding = new Uint8Array(1 + zeros + LENGTH_BYTES);
    padding[0] = 0x80;
    new DataView(padding.buffer).setBigUint64(1 + zeros, 8n * BigInt(this.#size));
    this.add(padding);
    const digest = new DataView(new ArrayBuffer(this.#state.byteLength));
    this.#state.forEach((word, index) => digest.setInt32(4 * index, word));
    return toHex(new Uint8Array(digest.buffer));
  }
}
