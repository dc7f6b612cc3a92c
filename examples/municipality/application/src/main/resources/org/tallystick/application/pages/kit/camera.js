// Reads a QR code with the camera. Where the browser cannot decode one, the caller's decoder or the server does.
import { el, fill } from '../../parts.js';
import { ensure, refuse } from './errors.js';
import { fileToBase64 } from './files.js';
import { quickly, read } from './operations.js';
import { t } from './texts.js';
import { MINUTE, SECOND, pause } from './time.js';

/** @typedef {(video: HTMLVideoElement) => Promise<string | null | undefined>} Decoder */

const TIME_TO_FIND_A_CODE = MINUTE;
const FRAME_INTERVAL = 0.15 * SECOND;
const REAR_CAMERA = { video: { facingMode: 'environment', height: 720 } };

/** The operation `ReadQrCode` takes a square with this many pixels on each side. */
const FRAME_SIDE = 640;

const BYTES_PER_PIXEL = 4;
const GREEN_BYTE = 1;

/** Sixteen shades are enough for a QR code, and compress much better than 256. */
const SHADE_MASK = 0xf0;

/**
 * Shows the camera preview until a QR code is detected.
 * @param {HTMLElement} place for the picture
 * @param {Decoder} [ownDecoder] takes the server's place, for codes that it must not see
 * @returns {Promise<string>} the text of the code
 * @throws NoCamera if there is none; NoQrCode if it sees no code within a minute, or the picture has left the page
 */
export async function scanWithCamera(place, ownDecoder) {
  const stream = await navigator.mediaDevices?.getUserMedia(REAR_CAMERA).catch(() => undefined);
  ensure(stream, 'NoCamera');
  try {
    const video = el('video', { 'aria-label': t('common.camera') });
    Object.assign(video, { srcObject: stream, muted: true, playsInline: true });
    fill(place, video);
    await video.play();
    return await watch(video, (await browserQrDecoder()) ?? ownDecoder ?? serverDecoder());
  } finally {
    stream.getTracks().forEach((track) => track.stop());
  }
}

/**
 * @param {HTMLVideoElement} video
 * @param {Decoder} decode
 */
async function watch(video, decode) {
  const deadline = Date.now() + TIME_TO_FIND_A_CODE;
  while (video.isConnected && Date.now() < deadline) {
    const text = await decode(video);
    if (text) {
      return text;
    }
    await pause(FRAME_INTERVAL);
  }
  return refuse('NoQrCode');
}

/**
 * The browser's built-in QR decoder.
 * @returns {Promise<((picture: ImageBitmapSource) => Promise<string | undefined>) | undefined>} undefined without one
 */
export async function browserQrDecoder() {
  const BarcodeDetector = Reflect.get(globalThis, 'BarcodeDetector');
  const formats = (await BarcodeDetector?.getSupportedFormats()) ?? [];
  if (!formats.includes('qr_code')) {
    return undefined;
  }
  const detector = new BarcodeDetector({ formats: ['qr_code'] });
  return async (picture) => {
    const [found] = await detector.detect(picture);
    return found?.rawValue;
  };
}

/** @returns {Decoder} */
function serverDecoder() {
  const canvas = new OffscreenCanvas(FRAME_SIDE, FRAME_SIDE);
  const context = canvas.getContext('2d', { willReadFrequently: true }) ?? refuse('NoCamera');
  return async (video) => {
    const frame = await gzip(greyCentre(video, context));
    return quickly(read('ReadQrCode', { frame: await fileToBase64(frame) }));
  };
}

/**
 * The central square of the frame, at one byte per pixel. The green channel approximates brightness.
 * @param {HTMLVideoElement} video
 * @param {OffscreenCanvasRenderingContext2D} context
 */
function greyCentre(video, context) {
  const side = Math.min(video.videoWidth, video.videoHeight);
  const left = (video.videoWidth - side) / 2;
  const top = (video.videoHeight - side) / 2;
  context.drawImage(video, left, top, side, side, 0, 0, FRAME_SIDE, FRAME_SIDE);
  const { data } = context.getImageData(0, 0, FRAME_SIDE, FRAME_SIDE);
  const green = data.filter((_, index) => index % BYTES_PER_PIXEL === GREEN_BYTE);
  return new Blob([green.map((shade) => shade & SHADE_MASK)]);
}

/** @param {Blob} content */
function gzip(content) {
  return new Response(content.stream().pipeThrough(new CompressionStream('gzip'))).blob();
}
