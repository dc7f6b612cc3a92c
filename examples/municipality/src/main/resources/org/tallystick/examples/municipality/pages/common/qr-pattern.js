// Computes a QR code in the browser (ISO/IEC 18004), so that a phone needs no connection for it and no server sees it.
// It knows only what the town needs: bytes, four sizes and one mask.

/**
 * @typedef {object} Version
 * @property {number} size modules on a side
 * @property {number} format the level of error correction with mask 0, the chequerboard, and their check bits
 * @property {number} blocks
 * @property {number} dataBytes in each block
 * @property {number} checkBytes in each block
 * @property {number[]} alignments the rows and columns of the alignment patterns
 * @property {number} [information] the 18 bits that name a version from 7
 */

const LOW = 0x77c4;
const MEDIUM = 0x5412;

/** @type {Version[]} 2-M for paper, 3-L for paying, 5-M for a letter's address, and 8-L */
const VERSIONS = [
  { size: 25, format: MEDIUM, blocks: 1, dataBytes: 28, checkBytes: 16, alignments: [6, 18] },
  { size: 29, format: LOW, blocks: 1, dataBytes: 55, checkBytes: 15, alignments: [6, 22] },
  { size: 37, format: MEDIUM, blocks: 2, dataBytes: 43, checkBytes: 24, alignments: [6, 30] },
  { size: 49, format: LOW, blocks: 2, dataBytes: 97, checkBytes: 24, alignments: [6, 24, 42], information: 0x085bc },
];

const BYTE_MODE = '0100';
const TERMINATOR = '0000';
const HEADER_BYTES = 2;
const PADDING = [0xec, 0x11];
const FIELD_POLYNOMIAL = 0x11d;
const TIMING_LINE = 6;

/** @param {number} byte */
function bitsOf(byte) {
  return byte.toString(2).padStart(8, '0');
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
 * @param {number[]} bytes
 * @param {Version} version
 * @returns {string} the bits in the order in which they are placed
 */
function encode(bytes, { blocks, dataBytes, checkBytes }) {
  const message = BYTE_MODE + [bytes.length, ...bytes].map(bitsOf).join('') + TERMINATOR;
  const data = (message.match(/.{8}/g) ?? []).map((bits) => parseInt(bits, 2));
  data.push(...Array.from({ length: blocks * dataBytes - data.length }, (_, index) => PADDING[index % 2]));
  const dataBlocks = Array.from({ length: blocks }, (_, block) =>
    data.slice(block * dataBytes, (block + 1) * dataBytes),
  );
  const checkBlocks = dataBlocks.map((block) => checkBytesOf(block, checkBytes));
  /** @param {number[][]} parts */
  const interleave = (parts) => parts[0].flatMap((_, index) => parts.map((part) => part[index]));
  return [...interleave(dataBlocks), ...interleave(checkBlocks)].map(bitsOf).join('');
}

/**
 * Draws concentric squares, as far as they lie in the grid.
 * @param {(boolean | undefined)[][]} grid
 * @param {number} row
 * @param {number} column
 * @param {boolean[]} rings whether each is dark, from the centre
 */
function drawRings(grid, row, column, rings) {
  grid.forEach((line, y) =>
    line.forEach((module, x) => {
      line[x] = rings[Math.max(Math.abs(y - row), Math.abs(x - column))] ?? module;
    }),
  );
}

/**
 * @param {Version} version
 * @returns {(boolean | undefined)[][]} undefined where data goes
 */
function fixedPatterns({ size, format, alignments, information }) {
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
    grid[row][8] = ((format >> bit) & 1) === 1;
    grid[8][columnsOfFormat[bit]] = grid[row][8];
  });
  grid[size - 8][8] = true;
  for (let bit = 0; information && bit < 18; bit++) {
    const [near, far] = [Math.floor(bit / 3), size - 11 + (bit % 3)];
    grid[near][far] = ((information >> bit) & 1) === 1;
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
  const version = VERSIONS.find(({ blocks, dataBytes }) => bytes.length + HEADER_BYTES <= blocks * dataBytes);
  if (!version) {
    throw new Error(`${bytes.length} bytes do not fit a QR code`);
  }
  const grid = fixedPatterns(version);
  const bits = encode(bytes, version);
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
