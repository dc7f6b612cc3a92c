// Renders QR codes client-side, because the server must not learn their content.
import { svg } from '../../parts.js';
import { alphanumericQrPattern, qrPattern, sturdyQrPattern } from './qr-pattern.js';
import { t } from './texts.js';

/** The quiet zone, in modules. */
const MARGIN = 4;

/**
 * @param {string} text
 * @returns {SVGElement}
 */
export function qrPicture(text) {
  return draw(qrPattern(text));
}

/**
 * @param {string} text in Base45, such as a certificate
 * @returns {SVGElement}
 */
export function base45Picture(text) {
  return draw(alphanumericQrPattern(text));
}

/**
 * @param {string} text of any length, for paper that gets folded
 * @returns {SVGElement}
 */
export function sturdyPicture(text) {
  return draw(sturdyQrPattern(text));
}

/** @param {boolean[][]} rows */
function draw(rows) {
  const side = rows.length + 2 * MARGIN;
  const squares = rows.flatMap((row, y) => row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')));
  const picture = { class: 'qr', role: 'img', 'aria-label': t('common.qrCode'), 'shape-rendering': 'crispEdges' };
  const viewBox = `-${MARGIN} -${MARGIN} ${side} ${side}`;
  return svg('svg', { ...picture, viewBox }, svg('path', { d: squares.join('') }));
}
