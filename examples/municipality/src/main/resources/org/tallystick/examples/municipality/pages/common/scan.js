// Scans QR codes from the camera or a photo, entirely in the browser: no server sees the image or its text.
import { browserQrDecoder, ensure, pause, refuse, scanWithCamera } from '../kit/kit.js';
import './texts.js';
import './zxing.js'; // CheckPart serves it from a WebJar; it defines the global ZXing

/** @typedef {HTMLVideoElement | ImageBitmap} Picture */

/** The longer side of the image passed to ZXing, in pixels. A code may fill the photo or just a corner of a page. */
const PHOTO_SIDES = [1_000, 1_700, 650, 2_600];
const FRAME_SIDE = 1_280;

/**
 * In dense codes ZXing often mistakes data for a finder pattern: it misses one in four clean version 15 codes. Which
 * ones it misses depends on the image's rotation, so each attempt uses a different angle.
 */
const DEGREES = [5, 95, 185, 275];

const BYTES_PER_PIXEL = 4;
const GREEN_BYTE = 1;

/**
 * Scales and rotates an image, returning one byte per pixel. The green channel approximates luminance.
 * @param {Picture} picture
 * @param {number} side
 * @param {number} degrees
 */
function shadesOf(picture, side, degrees) {
  const isVideo = picture instanceof HTMLVideoElement;
  const original = isVideo ? [picture.videoWidth, picture.videoHeight] : [picture.width, picture.height];
  const [across, down] = original.map((length) => (length * side) / Math.max(...original));
  const angle = (degrees * Math.PI) / 180;
  const [cos, sin] = [Math.abs(Math.cos(angle)), Math.abs(Math.sin(angle))];
  const width = Math.ceil(across * cos + down * sin);
  const height = Math.ceil(across * sin + down * cos);

  const context = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true });
  ensure(context, 'OldBrowser');
  context.fillStyle = 'white';
  context.fillRect(0, 0, width, height);
  context.translate(width / 2, height / 2);
  context.rotate(angle);
  context.imageSmoothingQuality = 'medium';
  context.drawImage(picture, -across / 2, -down / 2, across, down);

  const { data } = context.getImageData(0, 0, width, height);
  const shades = new Uint8ClampedArray(width * height);
  for (let pixel = 0; pixel < shades.length; pixel++) {
    shades[pixel] = data[pixel * BYTES_PER_PIXEL + GREEN_BYTE];
  }
  return { shades, width, height };
}

/**
 * @param {ReturnType<typeof shadesOf>} picture
 * @returns {string | undefined}
 */
function decode({ shades, width, height }) {
  const zxing = Reflect.get(globalThis, 'ZXing');
  const bitmap = new zxing.BinaryBitmap(new zxing.HybridBinarizer(new zxing.RGBLuminanceSource(shades, width, height)));
  try {
    return new zxing.QRCodeReader().decode(bitmap, new Map([[zxing.DecodeHintType.TRY_HARDER, true]])).getText();
  } catch {
    return undefined; // ZXing throws if it finds no code
  }
}

/**
 * Shows the camera preview until a QR code is detected.
 * @param {HTMLElement} place for the picture
 * @returns {Promise<string>} the text of the code, exactly
 * @throws NoCamera or NoQrCode
 */
export function scanQr(place) {
  let frames = 0;
  return scanWithCamera(place, async (video) =>
    decode(shadesOf(video, FRAME_SIDE, DEGREES[frames++ % DEGREES.length])),
  );
}

/**
 * @param {Blob} photo
 * @returns {Promise<string>} the text of the QR code in it, exactly
 * @throws NoPhoto for a file that is no picture; NoQrCodeInPhoto
 */
export async function readQrPhoto(photo) {
  const picture = await createImageBitmap(photo).catch(() => refuse('NoPhoto'));
  try {
    const builtIn = await browserQrDecoder();
    return (await builtIn?.(picture)) ?? (await tryAllViews(picture)) ?? refuse('NoQrCodeInPhoto');
  } finally {
    picture.close();
  }
}

/** @param {ImageBitmap} picture */
async function tryAllViews(picture) {
  for (const degrees of DEGREES) {
    for (const side of PHOTO_SIDES) {
      const text = decode(shadesOf(picture, side, degrees));
      if (text) {
        return text;
      }
      await pause(0); // yields to the event loop
    }
  }
  return undefined;
}
