// QR codes. The server computes the pattern, so it sees the text, but does not store it.
import { svg } from '../../parts.js';
import { read } from './operations.js';
import { t } from './texts.js';

/** The maximum number of texts per `DrawQrCodes` request. */
const MAX_TEXTS = 100;
const MAX_CHARACTERS = 10_000;

/**
 * @param {string} text 1 to 1,000 characters of ASCII
 * @returns {Promise<SVGElement>}
 */
export async function qrCode(text) {
  const [picture] = await qrCodes([text]);
  return picture;
}

/**
 * Renders many QR codes in batched requests, for bulk letters.
 * @param {string[]} texts
 * @returns {Promise<SVGElement[]>} in the order of the texts
 */
export async function qrCodes(texts) {
  /** @type {{size: number, path: string}[]} */
  const patterns = [];
  const longest = texts.reduce((length, text) => Math.max(length, text.length), 1);
  const batch = Math.min(MAX_TEXTS, Math.floor(MAX_CHARACTERS / longest)) || 1;
  for (let start = 0; start < texts.length; start += batch) {
    patterns.push(...(await read('DrawQrCodes', { texts: texts.slice(start, start + batch) })));
  }
  const picture = { class: 'qr', role: 'img', 'aria-label': t('common.qrCode'), 'shape-rendering': 'crispEdges' };
  return patterns.map(({ size, path }) =>
    svg('svg', { ...picture, viewBox: `0 0 ${size} ${size}` }, svg('path', { d: path })),
  );
}
