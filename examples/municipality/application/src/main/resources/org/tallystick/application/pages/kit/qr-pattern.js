// Generates a QR code (ISO/IEC 18004) in the browser, so that it works offline and no server sees the code. Supports
// only four sizes in byte mode, all sizes at level M, and one mask.

/**
 * @typedef {object} Version
 * @property {number} number from 1 to 40
 * @property {number} format the level of error correction with mask 0, the chequerboard, and their check bits
 * @property {number} blocks
 * @property {number} checkBytes in each block
 */

const LOW = 0x77c4;
const MEDIUM = 0x5412;

/** The standard's table 9 for level M. From version 22 each block has 28 check bytes. */
const MEDIUM_BLOCKS = [
  1, 1, 1, 2, 2, 4, 4, 4, 5, 5, 5, 8, 9, 9, 10, 10, 11, 13, 14, 16, 17, 17, 18, 20, 21, 23, 25, 26, 28, 29, 31, 33, 35,
  37, 38, 40, 43, 45, 47, 49,
];
const MEDIUM_CHECK_BYTES = [10, 16, 26, 18, 24, 16, 18, 22, 22, 26, 30, 22, 22, 24, 24, 28, 28, 26, 26, 26, 26];

/** @type {Version[]} */
const MEDIUM_VERSIONS = MEDIUM_BLOCKS.map((blocks, index) => ({
  number: index + 1,
  format: MEDIUM,
  blocks,
  checkBytes: MEDIUM_CHECK_BYTES[index] ?? 28,
}));

/** @type {Version[]} 2-M for paper, 3-L for paying, 5-M for a letter's address, and 8-L */
const BYTE_VERSIONS = [
  MEDIUM_VERSIONS[1],
  { number: 3, format: LOW, blocks: 1, checkBytes: 15 },
  MEDIUM_VERSIONS[4],
  { number: 8, format: LOW, blocks: 2, checkBytes: 24 },
];

const BYTE_MODE = '0100';
const ALPHANUMERIC_MODE = '0010';
const ALPHANUMERIC = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:';
const TERMINATOR = '0000';
const VERSION_POLYNOMIAL = 0x1f25;
const PADDING = [0xec, 0x11];
const FIELD_POLYNOMIAL = 0x11d;
const TIMING_LINE = 6;

/**
 * @param {number} value
 * @param {number} width
 */
function bitsOf(value, width) {
  return value.toString(2).padStart(width, '0');
}

/** @param {Version} version */
function sizeOf({ number }) {
  return 17 + 4 * number;
}

/**
 * @param {Version} version
 * @returns {number[]} the rows and columns of the alignment patterns
 */
function alignmentsOf(version) {
  const count = version.number === 1 ? 0 : Math.floor(version.number / 7) + 2;
  const last = sizeOf(version) - 7;
  const step = version.number === 32 ? 26 : 2 * Math.ceil((last - TIMING_LINE) / (count - 1) / 2);
  return Array.from({ length: count }, (_, index) => (index === 0 ? TIMING_LINE : last - (count - 1 - index) * step));
}

/**
 * @param {Version} version
 * @returns {number} its 18 bits, the last 12 of which check the first 6
 */
function informationOf({ number }) {
  let rest = number;
  for (let bit = 0; bit < 12; bit++) {
    rest = (rest << 1) ^ ((rest >> 11) * VERSION_POLYNOMIAL);
  }
  return (number << 12) | rest;
}

/**
 * @param {number} left
 * @param {number} right
 */
function multiplyInField(left, right) {
  let product = 0;
  for (let bit = 7; bit >= 0; bit--) {
    product = (product << 1) ^ ((product >> 7) * FIELD_POLYNOMIAL) ^ (((right >> bit) & 1) * left);
  }
  return product;
}

/**
 * The Reed-Solomon code of a block.
 * @param {number[]} data
 * @param {number} count
 */
function checkBytesOf(data, count) {
  let generator = [1];
  for (let root = 1; generator.length <= count; root = multiplyInField(root, 2)) {
    const shorter = generator;
    generator = [...shorter, 0].map((term, index) => term ^ multiplyInField(shorter[index - 1] ?? 0, root));
  }
  const rest = [...data, ...Array(count).fill(0)];
  for (let start = 0; start < data.length; start++) {
    const factor = rest[start];
    generator.forEach((term, index) => {
      rest[start + index] ^= multiplyInField(term, factor);
    });
  }
  return rest.slice(data.length);
}

/**
 * @param {string} message the bits of mode, length and content
 * @param {number} dataBytes of all blocks; the last blocks are one longer if that does not divide
 * @param {Version} version
 * @returns {string} the bits in the order in which they are placed
 */
function encode(message, dataBytes, { blocks, checkBytes }) {
  const bytes = (message + TERMINATOR).match(/.{1,8}/g) ?? [];
  const data = bytes.slice(0, dataBytes).map((bits) => parseInt(bits.padEnd(8, '0'), 2));
  data.push(...Array.from({ length: dataBytes - data.length }, (_, index) => PADDING[index % 2]));
  const dataBlocks = Array.from({ length: blocks }, (_, block) =>
    data.splice(0, Math.floor(data.length / (blocks - block))),
  );
  const checkBlocks = dataBlocks.map((block) => checkBytesOf(block, checkBytes));
  /** @param {number[][]} parts */
  const interleave = (parts) =>
    parts[blocks - 1].flatMap((_, index) => parts.flatMap((part) => part.slice(index, index + 1)));
  return [...interleave(dataBlocks), ...interleave(checkBlocks)].map((byte) => bitsOf(byte, 8)).join('');
}

/**
 * Draws concentric squares, clipped to the grid.
 * @param {(boolean | undefined)[][]} grid
 * @param {number} row
 * @param {number} column
 * @param {boolean[]} rings whether each is dark, from the centre
 */
function drawRings(grid, row, column, rings) {
  const reach = rings.length - 1;
  for (let y = Math.max(0, row - reach); y <= Math.min(grid.length - 1, row + reach); y++) {
    for (let x = Math.max(0, column - reach); x <= Math.min(grid.length - 1, column + reach); x++) {
      grid[y][x] = rings[Math.max(Math.abs(y - row), Math.abs(x - column))];
    }
  }
}

/**
 * @param {Version} version
 * @returns {(boolean | undefined)[][]} undefined where data goes
 */
function fixedPatterns(version) {
  const size = sizeOf(version);
  const alignments = alignmentsOf(version);
  const grid = Array.from({ length: size }, () => Array(size).fill(undefined));
  const last = size - 1;
  const finder = [true, true, false, true, false];
  drawRings(grid, 3, 3, finder);
  drawRings(grid, 3, last - 3, finder);
  drawRings(grid, last - 3, 3, finder);
  for (const row of alignments) {
    for (const column of alignments.filter((candidate) => grid[row][candidate] === undefined)) {
      drawRings(grid, row, column, [true, false, true]);
    }
  }
  for (let index = 0; index < size; index++) {
    grid[TIMING_LINE][index] ??= index % 2 === 0;
    grid[index][TIMING_LINE] ??= index % 2 === 0;
  }
  const besideFinder = [0, 1, 2, 3, 4, 5, 7, 8];
  const rowsOfFormat = [...besideFinder, ...[6, 5, 4, 3, 2, 1, 0].map((back) => last - back)];
  const columnsOfFormat = [...[0, 1, 2, 3, 4, 5, 6, 7].map((back) => last - back), 7, 5, 4, 3, 2, 1, 0];
  rowsOfFormat.forEach((row, bit) => {
    grid[row][8] = ((version.format >> bit) & 1) === 1;
    grid[8][columnsOfFormat[bit]] = grid[row][8];
  });
  grid[size - 8][8] = true;
  for (let bit = 0; version.number >= 7 && bit < 18; bit++) {
    const [near, far] = [Math.floor(bit / 3), size - 11 + (bit % 3)];
    grid[near][far] = ((informationOf(version) >> bit) & 1) === 1;
    grid[far][near] = grid[near][far];
  }
  return grid;
}

/**
 * @param {string} text at most 192 bytes
 * @returns {boolean[][]} the rows of the code, true where it is dark; without the margin
 */
export function qrPattern(text) {
  const bytes = [...new TextEncoder().encode(text)];
  const message = BYTE_MODE + [bytes.length, ...bytes].map((byte) => bitsOf(byte, 8)).join('');
  return smallestCode(BYTE_VERSIONS, () => message);
}

/**
 * The smallest level M code for arbitrary text, such as a long URL on a letter.
 * @param {string} text at most 2,331 bytes
 * @returns {boolean[][]} as `qrPattern`
 */
export function sturdyQrPattern(text) {
  const bytes = [...new TextEncoder().encode(text)];
  const content = bytes.map((byte) => bitsOf(byte, 8)).join('');
  return smallestCode(
    MEDIUM_VERSIONS,
    ({ number }) => BYTE_MODE + bitsOf(bytes.length, number < 10 ? 8 : 16) + content,
  );
}

/**
 * The smallest level M code for Base45 text, at 5.5 bits per character.
 * @param {string} text at most 3,391 characters
 * @returns {boolean[][]} as `qrPattern`
 */
export function alphanumericQrPattern(text) {
  const values = [...text].map((character) => ALPHANUMERIC.indexOf(character));
  if (values.includes(-1)) {
    throw new Error('the text has a character that Base45 lacks');
  }
  let content = '';
  for (let index = 0; index < values.length; index += 2) {
    const [first, second] = values.slice(index, index + 2);
    content += second === undefined ? bitsOf(first, 6) : bitsOf(first * ALPHANUMERIC.length + second, 11);
  }
  return smallestCode(MEDIUM_VERSIONS, ({ number }) => {
    const lengthBits = 9 + (number >= 10 ? 2 : 0) + (number >= 27 ? 2 : 0);
    return ALPHANUMERIC_MODE + bitsOf(values.length, lengthBits) + content;
  });
}

/**
 * @param {Version[]} versions from small to large
 * @param {(version: Version) => string} messageFor
 */
function smallestCode(versions, messageFor) {
  for (const version of versions) {
    const grid = fixedPatterns(version);
    const freeModules = grid.flat().filter((module) => module === undefined).length;
    const dataBytes = Math.floor(freeModules / 8) - version.blocks * version.checkBytes;
    const message = messageFor(version);
    if (message.length <= 8 * dataBytes) {
      return placeBits(grid, encode(message, dataBytes, version));
    }
  }
  throw new Error('the bytes of the text do not fit a QR code');
}

/**
 * @param {(boolean | undefined)[][]} grid
 * @param {string} bits
 */
function placeBits(grid, bits) {
  const columns = [...grid.keys()].filter((column) => column !== TIMING_LINE).reverse();
  let placed = 0;
  for (let pair = 0; 2 * pair < columns.length; pair++) {
    const rows = pair % 2 === 0 ? [...grid.keys()].reverse() : [...grid.keys()];
    for (const row of rows) {
      for (const column of columns.slice(2 * pair, 2 * pair + 2)) {
        grid[row][column] ??= (bits[placed++] === '1') !== ((row + column) % 2 === 0);
      }
    }
  }
  return grid.map((line) => line.map(Boolean));
}
