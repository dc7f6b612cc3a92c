// The assets of the built-in token, and their amounts as people write them.
import { fromHex, sha256, sizedText, utf8 } from './bytes.js';
import { check } from './errors.js';

/**
 * An asset's proven, immutable properties. Any account can use any symbol, so only the id or the issuer identifies it.
 * @typedef {object} Asset
 * @property {string} id
 * @property {string} issuer
 * @property {string} symbol
 * @property {number} decimals
 * @property {(text: string) => string} parse converts whole tokens, such as `12.50` or `12.50 EUR`, to the smallest
 *   units that a call takes. Throws MALFORMED rather than round
 * @property {(units: string | number | bigint) => string} format the inverse; gives all decimals and the symbol
 */

/**
 * Derives the id of an issuer's asset.
 * @param {string} issuer
 * @param {string} symbol
 * @returns {Promise<string>}
 */
export function assetId(issuer, symbol) {
  return sha256(utf8('tallystick/asset'), fromHex(issuer), sizedText(symbol));
}

/**
 * @param {string} id
 * @param {{issuer: string, symbol: string, decimals: number}} row of the table `assets`
 * @returns {Asset}
 */
export function assetOf(id, { issuer, symbol, decimals }) {
  /** @type {Asset['parse']} */
  const parse = (text) => {
    const [, whole, fraction = '', name = symbol] = /^(\d+)(?:\.(\d+))?(?: (.+))?$/.exec(text) ?? [];
    const isValid = typeof text === 'string' && whole && name === symbol && fraction.length <= decimals;
    check(isValid, `an amount of ${symbol} is a string with at most ${decimals} decimals, not ${text}`);
    return String(BigInt(whole + fraction.padEnd(decimals, '0')));
  };
  /** @type {Asset['format']} */
  const format = (units) => {
    check(/^\d+$/.test(String(units)), `expected a whole number of the smallest units, not ${units}`);
    const digits = String(BigInt(units)).padStart(decimals + 1, '0');
    return `${decimals > 0 ? `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}` : digits} ${symbol}`;
  };
  return Object.freeze({ id, issuer, symbol, decimals, parse, format });
}
