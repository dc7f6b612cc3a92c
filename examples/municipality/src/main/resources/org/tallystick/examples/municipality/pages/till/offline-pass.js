// The format of a phone's offline code: one signed pass for up to a given amount, valid at any participating shop.
/** @import { SignedPass } from './types.js' */
import { accountOf, fromHex, toHex } from '../../tallystick.js';
import { DAY, MINUTE, SECOND, ensure, fromBase64, toBase64 } from '../kit/kit.js';

/** The validity of an offline pass, and therefore the deadline for submitting the sale. */
export const OFFLINE_PASS_LIFETIME = 3 * DAY;

/** The maximum difference between the signing time and the local clock. Older codes are treated as copies. */
export const OFFLINE_CODE_FRESHNESS = 10 * MINUTE;

const PUBLIC_KEY_BYTES = 32;
const TEXT = /^TS2\.(\d{1,15})\.(\d{1,11})\.(MONEY|USES)\.(\d{1,9})\.([A-Za-z\d+/]{128})$/;

/**
 * @param {SignedPass} pass with one signature, and an end in whole seconds
 * @returns {string}
 */
export function formatOfflinePass({ statement, signatures }) {
  const { number, validUntil, amount } = statement;
  const [, publicKey, signature] = signatures[0].split(':');
  const proof = toBase64(fromHex(publicKey + signature));
  return ['TS2', number, Date.parse(validUntil) / SECOND, amount.measure, amount.units, proof].join('.');
}

/**
 * Parses the pass in an offline code without verifying its signature.
 * @param {string} text
 * @param {string} chainId the ledger of the till
 * @param {number} now the till's clock, in Unix milliseconds
 * @returns {Promise<SignedPass | undefined>} undefined if the text has another form
 * @throws OldOfflineCode if it was not signed about now
 */
export async function parseOfflinePass(text, chainId, now) {
  const [, number, end, measure, units, proof] = TEXT.exec(text) ?? [];
  if (!proof) {
    return undefined;
  }
  const validUntil = Number(end) * SECOND;
  ensure(Math.abs(validUntil - OFFLINE_PASS_LIFETIME - now) < OFFLINE_CODE_FRESHNESS, 'OldOfflineCode');
  const bytes = fromBase64(proof);
  const key = `ed25519:${toHex(bytes.subarray(0, PUBLIC_KEY_BYTES))}`;
  return {
    ledger: chainId,
    contract: 'entitlement',
    statement: {
      mode: 'UP_TO',
      product: { name: '' },
      amount: { measure: measure === 'USES' ? 'USES' : 'MONEY', units: Number(units) },
      number: Number(number),
      validUntil: new Date(validUntil).toISOString(),
    },
    signer: await accountOf(key),
    signatures: [`${key}:${toHex(bytes.subarray(PUBLIC_KEY_BYTES))}`],
  };
}
