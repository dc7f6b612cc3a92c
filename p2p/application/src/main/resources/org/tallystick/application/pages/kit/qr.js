// QR codes. The server computes their pattern, so it sees their text; it keeps nothing of it.
import { svg } from '../../parts.js';
import { read } from './operations.js';
import { t } from './texts.js';

/** The operation `DrawQrCodes` takes at most this many. */
const TEXTS_IN_A_REQUEST = 100;

/**
 * @param {string} text 1 to 1,000 characters of ASCII
 * @returns {Promise<SVGElement>}
 */
export async function qrCode(text) {
  const [picture] = await qrCodes([text]);
  return picture;
}

/**
 * Many QR codes in few requests, for a pile of letters.
 * @param {string[]} texts
 * @returns {Promise<SVGElement[]>} in the order of the texts
 */
export async function qrCodes(texts) {
  /** @type {{size: number, path: string}[]} */
  const patterns = [];
  for (let start = 0; start < texts.length; start += TEXTS_IN_A_REQUEST) {
    patterns.push(...(await read('DrawQrCodes', { texts: texts.slice(start, start + TEXTS_IN_A_REQUEST) })));
  }
  const picture = { class: 'qr', role: 'img', 'aria-label': t('common.qrCode'), 'shape-rendering': 'crispEdges' };
  return patterns.map(({ size, path }) =>
    svg('svg', { ...picture, viewBox: `0 0 ${size} ${size}` }, svg('path', { d: path })),
  );
}
