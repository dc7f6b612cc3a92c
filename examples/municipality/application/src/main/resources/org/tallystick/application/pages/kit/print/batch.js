// Opens a file for the print service: a JWS (EdDSA) around a JWE (RSA-OAEP-256, A256GCM). LetterBatch.java writes it.
import { verifySignature } from '../../../js/client/ed25519.js';
import { fromHex } from '../../../tallystick.js';
import { ensure, refuse } from '../errors.js';
import { fromBase64 } from '../files.js';

/** @import { PostalLetter } from '../paper.js' */

/** @typedef {{id: string, createdAt: string, letters: PostalLetter[]}} LetterBatch */

const PRIVATE_KEY_PEM = /-----BEGIN PRIVATE KEY-----([^-]+)-----END PRIVATE KEY-----/;
const COMPACT_JWS = /^([\w-]+)\.([\w-]+)\.([\w-]{86})$/;

/** @param {string} text */
function fromBase64Url(text) {
  return fromBase64(text.replaceAll('-', '+').replaceAll('_', '/'));
}

/**
 * @param {string} pem an unencrypted RSA key in PKCS #8
 * @returns {Promise<CryptoKey>} which cannot be exported
 * @throws NotAPrinterKey
 */
export async function importPrinterKey(pem) {
  try {
    const encoded = fromBase64(PRIVATE_KEY_PEM.exec(pem)?.[1] ?? '');
    return await crypto.subtle.importKey('pkcs8', encoded, { name: 'RSA-OAEP', hash: 'SHA-256' }, false, ['decrypt']);
  } catch {
    return refuse('NotAPrinterKey');
  }
}

/**
 * Verifies a file, and then decrypts it. The algorithms are fixed, whatever the headers say.
 * @param {string} file
 * @param {string} senderKey in hexadecimal
 * @param {CryptoKey} printerKey
 * @returns {Promise<LetterBatch>}
 * @throws ForgedBatch, BatchForOtherKey
 */
export async function openBatch(file, senderKey, printerKey) {
  const [, header, payload, signature] = COMPACT_JWS.exec(file.trim()) ?? refuse('ForgedBatch');
  const signed = new TextEncoder().encode(`${header}.${payload}`);
  ensure(await verifySignature(fromHex(senderKey), fromBase64Url(signature), signed), 'ForgedBatch');
  const plain = await decrypt(new TextDecoder().decode(fromBase64Url(payload)), printerKey).catch(() =>
    refuse('BatchForOtherKey'),
  );
  const batch = JSON.parse(new TextDecoder().decode(plain));
  const letters = batch.letters.map((/** @type {PostalLetter & {json: string}} */ { json, ...letter }) => ({
    ...letter,
    values: JSON.parse(json),
  }));
  return { ...batch, letters };
}

/**
 * @param {string} compact a JWE
 * @param {CryptoKey} printerKey
 */
async function decrypt(compact, printerKey) {
  const [header, ...parts] = compact.split('.');
  const [wrappedKey, iv, ciphertext, tag] = parts.map(fromBase64Url);
  const rawKey = await crypto.subtle.decrypt('RSA-OAEP', printerKey, wrappedKey);
  const key = await crypto.subtle.importKey('raw', rawKey, 'AES-GCM', false, ['decrypt']);
  const parameters = { name: 'AES-GCM', iv, additionalData: new TextEncoder().encode(header) };
  return crypto.subtle.decrypt(parameters, key, await new Blob([ciphertext, tag]).arrayBuffer());
}
