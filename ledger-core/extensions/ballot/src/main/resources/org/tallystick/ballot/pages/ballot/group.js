// The subgroup of prime order of edwards25519, written additively, with the encodings of Belenios. Scalars are BigInts.
// BigInt is not constant-time: this is for voters and verifiers, and never for a trustee's long-lived secret.
import { fromHex, sha256, toHex, utf8 } from '../../js/client/bytes.js';
import * as curve from '../../js/client/ed25519.js';
import { check } from '../../js/client/errors.js';

/** @import { Point } from '../../js/client/ed25519.js' */

const { FIELD, SIGN_BIT, add, reduce } = curve;

/** The number of elements of the group. */
export const ORDER = curve.GROUP_ORDER;

/** The number of hexadecimal digits in a scalar. */
const DIGITS = 64;
const RADIX = 16;
const DOUBLINGS_A_DIGIT = 4;

/**
 * Table multiplication uses 43 six-bit digits. For one ballot, wider digits would cost more to precompute than they
 * save.
 */
const TABLE_BITS = 6n;
const TABLE_RADIX = 2 ** Number(TABLE_BITS);
const TABLE_PLACES = 43;

const ENCODED_ELEMENT = /^[0-9a-f]{64}$/;
const DECIMAL_SCALAR = /^(0|[1-9]\d{0,75})$/;

/** Twice the size of a scalar, so that the modulo bias is negligible. */
const RANDOM_BYTES = 64;

/** @param {bigint} number below 2^256 */
export function toPaddedHex(number) {
  return number.toString(RADIX).padStart(DIGITS, '0');
}

/** @param {bigint} number */
export function mod(number) {
  return ((number % ORDER) + ORDER) % ORDER;
}

/** @param {bigint} scalar not zero */
export function invert(scalar) {
  let result = 1n;
  for (const bit of (ORDER - 2n).toString(2)) {
    result = mod(result * result * (bit === '1' ? scalar : 1n));
  }
  return result;
}

/**
 * @param {unknown} text
 * @returns {bigint}
 * @throws {LedgerError} SCALAR unless it is the one decimal form of a number below the order
 */
export function parseScalar(text) {
  const isCanonical = typeof text === 'string' && DECIMAL_SCALAR.test(text) && BigInt(text) < ORDER;
  check(isCanonical, 'a scalar is not a decimal number below the order of the group', 'SCALAR');
  return BigInt(text);
}

/** @param {string} text */
export async function hashToScalar(text) {
  return mod(BigInt(`0x${await sha256(utf8(text))}`));
}

export function randomScalar() {
  return mod(BigInt(`0x${toHex(crypto.getRandomValues(new Uint8Array(RANDOM_BYTES)))}`));
}

/**
 * Variable names follow RFC 8032, 5.1.4.
 * @param {Point} point
 * @returns {Point}
 */
function double({ x, y, z }) {
  const [a, b] = [reduce(x * x), reduce(y * y)];
  const [h, g] = [a + b, a - b];
  const [e, f] = [reduce(h - (x + y) ** 2n), reduce(2n * z * z + g)];
  return { x: reduce(e * f), y: reduce(g * h), z: reduce(f * g), t: reduce(e * h) };
}

/** @param {bigint} scalar its digits come with the least significant first */
function digitsOf(scalar) {
  return Array.from(toPaddedHex(scalar), (digit) => parseInt(digit, RADIX)).reverse();
}

/**
 * @param {Point} point
 * @returns {Point[]} its multiples by 1, 16, 256 and so on
 */
function powersOf(point) {
  const powers = [point];
  while (powers.length < DIGITS) {
    let next = powers[powers.length - 1];
    for (let doublings = 0; doublings < DOUBLINGS_A_DIGIT; doublings++) {
      next = double(next);
    }
    powers.push(next);
  }
  return powers;
}

/**
 * Yao's method: the powers with a digit of at least d are summed, for each d, and these sums are added.
 * @param {Point[]} powers
 * @param {bigint} scalar below 2^256
 */
function multiplyPowers(powers, scalar) {
  const digits = digitsOf(scalar);
  let [atLeast, total] = [curve.IDENTITY, curve.IDENTITY];
  for (let digit = RADIX - 1; digit > 0; digit--) {
    atLeast = powers.filter((_, place) => digits[place] === digit).reduce(add, atLeast);
    total = add(total, atLeast);
  }
  return total;
}

/**
 * @param {Point} point
 * @returns {Point}
 */
function negate({ x, y, z, t }) {
  return { x: reduce(-x), y, z, t: reduce(-t) };
}

/**
 * Converts points to affine coordinates using batch inversion.
 * @param {Point[]} points
 * @returns {{x: bigint, y: bigint}[]}
 */
function toAffine(points) {
  const products = [1n];
  points.forEach(({ z }, index) => products.push(reduce(products[index] * z)));
  let inverseOfProduct = curve.power(products[points.length], FIELD - 2n);
  const affine = [];
  for (let index = points.length - 1; index >= 0; index--) {
    const { x, y, z } = points[index];
    const inverse = reduce(inverseOfProduct * products[index]);
    inverseOfProduct = reduce(inverseOfProduct * z);
    affine.push({ x: reduce(x * inverse), y: reduce(y * inverse) });
  }
  return affine.reverse();
}

/** @typedef {{sum: bigint, difference: bigint, product: bigint}} TableEntry a point as `addEntry` needs it */

/**
 * Precomputes the digits −63, −61, … 63 for each position. Avoids 0, because the identity's small coordinates would
 * make it faster than other digits.
 * @param {Point} point
 * @returns {TableEntry[][]} by place, and then by digit
 */
function tableOf(point) {
  const positive = TABLE_RADIX / 2;
  const multiples = [];
  let power = point;
  for (let place = 0; place < TABLE_PLACES; place++) {
    const step = double(power);
    multiples.push(power);
    for (let digit = 1; digit < positive; digit++) {
      multiples.push(add(multiples[multiples.length - 1], step));
    }
    power = add(multiples[multiples.length - 1], power);
  }
  const entries = toAffine(multiples).map(({ x, y }) => ({
    sum: y + x,
    difference: y - x,
    product: reduce(2n * curve.CURVE_D * x * y),
  }));
  return Array.from({ length: TABLE_PLACES }, (_, place) => {
    const own = entries.slice(place * positive, (place + 1) * positive);
    const negated = own.map(({ sum, difference, product }) => ({
      sum: difference,
      difference: sum,
      product: -product,
    }));
    return [...negated.reverse(), ...own];
  });
}

/**
 * Odd digits can represent only odd numbers, so the order is added to an even scalar. If (k + 64^n − 1) / 2 has the
 * plain digits u, then k has the digits 2u − 63.
 * @param {TableEntry[][]} table of a point of the subgroup
 * @param {bigint} scalar below the order
 * @returns {Point}
 */
function multiplyByTable(table, scalar) {
  const odd = scalar + ORDER * (1n - (scalar & 1n));
  let rest = (odd + (1n << (TABLE_BITS * BigInt(TABLE_PLACES))) - 1n) >> 1n;
  let total = curve.IDENTITY;
  for (const entries of table) {
    total = addEntry(total, entries[Number(BigInt.asUintN(Number(TABLE_BITS), rest))]);
    rest >>= TABLE_BITS;
  }
  return { x: reduce(total.x), y: reduce(total.y), z: reduce(total.z), t: reduce(total.t) };
}

/**
 * `add` for a precomputed point; the hot path for ballots. The coordinates may be negative.
 * @param {Point} point
 * @param {TableEntry} entry
 * @returns {Point}
 */
function addEntry({ x, y, z, t }, { sum, difference, product }) {
  const a = shorten((y - x) * difference);
  const b = shorten((y + x) * sum);
  const c = shorten(t * product);
  const d = z + z;
  const [e, f, g, h] = [b - a, d - c, d + c, b + a];
  return { x: (e * f) % FIELD, y: (g * h) % FIELD, z: (f * g) % FIELD, t: (e * h) % FIELD };
}

/** @param {bigint} product 2^255 is 19 in the field, so its upper half folds into the lower without a division */
function shorten(product) {
  return BigInt.asUintN(255, product) + 19n * (product >> 255n);
}

/** @param {Point} point */
function isIdentity({ x, y, z }) {
  return x === 0n && y === z;
}

/** An element of the group. It caches its doublings (12 kB), so keep the encodings of a long list instead. */
export class Element {
  #point;
  #wantsTable;

  /** @type {Point[] | undefined} */
  #powers;

  /** @type {ReturnType<typeof tableOf> | undefined} */
  #table;

  /**
   * Module-private. Other code obtains elements from `decode`, the constants and the operations.
   * @param {Point} point
   * @param {boolean} [wantsTable]
   */
  constructor(point, wantsTable = false) {
    this.#point = point;
    this.#wantsTable = wantsTable;
  }

  /**
   * @param {unknown} text 64 lower-case hexadecimal digits, big-endian
   * @returns {Element} possibly the identity
   * @throws {LedgerError} POINT unless it is the canonical encoding of a point of the subgroup
   */
  static decode(text) {
    const point = typeof text === 'string' && ENCODED_ELEMENT.test(text) && curve.decodePoint(fromHex(text).reverse());
    check(point, 'an element is not the encoding of a point of the curve', 'POINT');
    const element = new Element(point);
    check(isIdentity(element.#multiply(ORDER)), 'an element has a part of small order', 'POINT');
    return element;
  }

  /**
   * Encodes elements using batch inversion.
   * @param {Element[]} elements
   * @returns {string[]}
   */
  static encodeAll(elements) {
    const points = toAffine(elements.map((element) => element.#point));
    return points.map(({ x, y }) => toPaddedHex(y | ((x & 1n) << SIGN_BIT)));
  }

  encode() {
    return Element.encodeAll([this])[0];
  }

  get isIdentity() {
    return isIdentity(this.#point);
  }

  /** @param {Element} other */
  equals(other) {
    return this.minus(other).isIdentity;
  }

  /** @param {Element} other */
  plus(other) {
    return new Element(add(this.#point, other.#point));
  }

  /** @param {Element} other */
  minus(other) {
    return new Element(add(this.#point, negate(other.#point)));
  }

  /** @param {bigint} scalar any integer */
  times(scalar) {
    return new Element(this.#multiply(mod(scalar)));
  }

  /**
   * Returns this element with a table for repeated multiplication, which then takes one addition per digit for any
   * scalar.
   */
  withTable() {
    return new Element(this.#point, true);
  }

  /** @param {bigint} scalar */
  #multiply(scalar) {
    if (this.#wantsTable) {
      this.#table ??= tableOf(this.#point);
      return multiplyByTable(this.#table, scalar);
    }
    this.#powers ??= powersOf(this.#point);
    return multiplyPowers(this.#powers, scalar);
  }
}

export const IDENTITY = new Element(curve.IDENTITY);
export const GENERATOR = new Element(curve.BASE, true);

/** @param {Element[]} elements */
export function sumOf(elements) {
  return elements.reduce((sum, element) => sum.plus(element), IDENTITY);
}
