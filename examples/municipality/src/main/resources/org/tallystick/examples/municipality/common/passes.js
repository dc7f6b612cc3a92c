// The text in the QR code that a phone shows to a till. It holds one signed pass for each scheme of a child:
//
//   TS1|NUMBER|VALID_UNTIL|SCHEME,UP_TO,PROOF|SCHEME,UP_TO,PROOF
//
// VALID_UNTIL is in Unix milliseconds. PROOF is the Ed25519 public key followed by its signature, in Base64.
/** @import { Presented, SignedPass } from '../types.js' */
import { accountOf, fromHex, toHex } from '../../tallystick.js';
import { fromBase64, toBase64 } from './base64.js';
import { ensure } from './errors.js';
import { DAY, MINUTE } from './time.js';

/** How long a pass is valid, and so how long a till without connection has to send a sale. */
export const PASS_LIFETIME = 3 * DAY;

/** How far the moment of signing may be from the till's clock. An older code is a photo of a screen. */
const MAX_CLOCK_DIFFERENCE = 10 * MINUTE;

const PUBLIC_KEY_BYTES = 32;
const QR_TEXT = /^TS1(\|\d{1,15}){2}(\|[\w/-]+,\d{1,9},[A-Za-z\d+/]{128})+$/;

/**
 * @param {SignedPass[]} passes at least one; all with the same number and end, and each with one signature
 * @returns {string} the text of their QR code
 */
export function formatPasses(passes) {
  const { number, validUntil } = passes[0].statement;
  const entries = passes.map(({ statement, signatures }) => {
    const [, publicKey, signature] = signatures[0].split(':');
    return [statement.scheme.name, statement.upTo, toBase64(fromHex(publicKey + signature))].join(',');
  });
  return ['TS1', number, Date.parse(validUntil), ...entries].join('|');
}

/**
 * Whether a text has the form of a phone's QR code.
 * @param {string} text
 * @returns {boolean}
 */
export function holdsPasses(text) {
  return QR_TEXT.test(text);
}

/**
 * The passes in a phone's QR code. Their signatures are not checked here.
 * @param {string} text
 * @param {string} chainId the ledger of the till
 * @param {number} now the till's clock, in Unix milliseconds
 * @returns {Promise<Presented[]>}
 * @throws UnknownCode if the text has another form; StatementRejected if it was not signed about now
 */
export async function parsePasses(text, chainId, now) {
  ensure(holdsPasses(text), 'UnknownCode');
  const [, number, end, ...entries] = text.split('|');
  const signedAt = Number(end) - PASS_LIFETIME;
  ensure(Math.abs(signedAt - now) < MAX_CLOCK_DIFFERENCE, 'StatementRejected');
  const validUntil = new Date(Number(end)).toISOString();
  return Promise.all(entries.map((entry) => parseEntry(entry, chainId, { number, validUntil })));
}

/**
 * @param {string} entry `SCHEME,UP_TO,PROOF`
 * @param {string} chainId
 * @param {{number: string, validUntil: string}} common what all passes of the code share
 * @returns {Promise<Presented>}
 */
async function parseEntry(entry, chainId, common) {
  const [schemeName, upTo, proof] = entry.split(',');
  const scheme = { name: schemeName };
  const bytes = fromBase64(proof);
  const key = `ed25519:${toHex(bytes.subarray(0, PUBLIC_KEY_BYTES))}`;
  const pass = {
    ledger: chainId,
    contract: 'entitlement',
    statement: { scheme, upTo: Number(upTo), ...common },
    signer: await accountOf(key),
    signatures: [`${key}:${toHex(bytes.subarray(PUBLIC_KEY_BYTES))}`],
  };
  return { scheme, key, pass };
}
