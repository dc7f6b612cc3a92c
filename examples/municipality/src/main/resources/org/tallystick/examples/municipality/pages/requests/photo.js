// Shows a photo that a resident has sent.
import { el, fromBase64, refuse } from '../kit/kit.js';

/**
 * The photo is drawn on a canvas, so it never has a URL.
 * @param {string} jpeg in Base64
 * @param {string} label
 * @returns {Promise<HTMLElement>}
 */
export async function photoCanvas(jpeg, label) {
  const image = await createImageBitmap(new Blob([fromBase64(jpeg)])).catch(() => refuse('BadPhoto'));
  const canvas = el('canvas.bill', { width: image.width, height: image.height, role: 'img', 'aria-label': label });
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  return canvas;
}
