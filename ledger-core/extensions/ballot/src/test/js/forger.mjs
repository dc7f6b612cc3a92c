// Makes the changed records of forgeries.txt, which explains them. RecordForgeriesTest does the same in Java.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';

/** @typedef {{name: string, text: string}} TextEntry */

const RESOURCES = new URL('../resources/org/tallystick/ballot/', import.meta.url);
const BLOCK = 512;

export const SAMPLE = readFileSync(new URL('weights.bel', RESOURCES));

export const FORGERIES = readFileSync(new URL('forgeries.txt', RESOURCES), 'utf8')
  .split('\n')
  .filter((line) => line && !line.startsWith('#'));

/** @returns {TextEntry[]} */
function sampleEntries() {
  const entries = [];
  for (let start = 0; start < SAMPLE.length;) {
    const name = SAMPLE.toString('latin1', start, SAMPLE.indexOf(0, start));
    const size = parseInt(SAMPLE.toString('latin1', start + 124, start + 135), 8);
    entries.push({ name, text: SAMPLE.toString('utf8', start + BLOCK, start + BLOCK + size) });
    start += BLOCK + Math.ceil(size / BLOCK) * BLOCK;
  }
  return entries;
}

/**
 * The header of an entry, with the sample's time.
 * @param {string} name
 * @param {number} size
 */
export function tarHeader(name, size) {
  const header = Buffer.from(SAMPLE.subarray(0, BLOCK));
  header.write(name.padEnd(100, '\0'), 0);
  header.write(size.toString(8).padStart(11, '0'), 124);
  header.fill(' ', 148, 156);
  const checksum = header.reduce((sum, byte) => sum + byte, 0);
  header.write(`${checksum.toString(8).padStart(6, '0')}\0`, 148);
  return header;
}

/** @param {TextEntry} entry */
function tarBlocks({ name, text }) {
  const content = Buffer.from(text);
  return [tarHeader(name, content.length), content, Buffer.alloc((BLOCK - (content.length % BLOCK)) % BLOCK)];
}

/** @param {string} range such as `5` or `0-4` */
function placesIn(range) {
  const [first, last = first] = range.split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/**
 * @param {string} line of forgeries.txt
 * @returns {{verdict: string, file: Blob}}
 */
export function forge(line) {
  const [verdict, kept, changed, pattern, replacement = ''] = line.split(/ \|(?: |$)/);
  const [header, ...entries] = sampleEntries();
  const forged = [header];
  /** @type {Map<string, string>} */
  const newHashes = new Map();
  let [parent, height] = ['', 0];
  for (const place of kept.split(' ').flatMap(placesIn)) {
    const [oldHash, kind] = entries[place].name.split('.');
    let text = entries[place].text.replace(/\w{64}/g, (hash) => newHashes.get(hash) ?? hash);
    text = text.replace(/^\{("parent":"\w+",)?"height":\d+/, `{${parent}"height":${height}`);
    text = String(place) === changed ? text.replace(new RegExp(pattern), () => replacement) : text;
    const hash = createHash('sha256').update(text).digest('hex');
    newHashes.set(oldHash, hash);
    forged.push({ name: `${hash}.${kind}.json`, text });
    if (kind === 'event') {
      [parent, height] = [`"parent":"${hash}",`, height + 1];
    }
  }
  return { verdict, file: new Blob(forged.flatMap(tarBlocks)) };
}
