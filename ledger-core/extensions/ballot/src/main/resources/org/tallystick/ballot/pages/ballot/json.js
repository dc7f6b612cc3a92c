// Parses JSON as strictly as the Java code, so that both interpret every message identically.
import { fromUtf8 } from '../../js/client/bytes.js';
import { check } from '../../js/client/errors.js';

const MAX_BYTES = 4 << 20;
const MAX_DEPTH = 16;

/** Matches a token in valid JSON: a string (with its colon if it is a key), a number or a bracket. */
const TOKEN = /("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|(-?\d[\d.eE+-]*)|[[\]{}]/g;
const WHOLE_NUMBER = /^(0|-?[1-9]\d{0,18})$/;
const UNPAIRED_SURROGATE = /\p{Surrogate}/u;

/**
 * Performs the checks that `JSON.parse` omits.
 * @param {string} json valid
 */
function checkTokens(json) {
  /** @type {Set<string>[]} the names in each object or list that is open */
  const open = [];
  for (const [token, quoted, colon, number] of json.matchAll(TOKEN)) {
    if (quoted) {
      const text = JSON.parse(quoted);
      check(!UNPAIRED_SURROGATE.test(text), 'a text in a message is not Unicode');
      if (colon) {
        check(!open[open.length - 1].has(text), 'an object in a message has a name twice');
        open[open.length - 1].add(text);
      }
    } else if (number) {
      const isWhole = WHOLE_NUMBER.test(number) && BigInt.asIntN(64, BigInt(number)) === BigInt(number);
      check(isWhole, 'a number in a message is not a plain whole number of 64 bits');
    } else if ('[{'.includes(token)) {
      check(open.push(new Set()) <= MAX_DEPTH, 'a message is nested too deeply');
    } else {
      open.pop();
    }
  }
}

/**
 * @param {Uint8Array | string} content
 * @returns {string}
 * @throws {LedgerError} MALFORMED unless it is UTF-8
 */
export function textOf(content) {
  try {
    return typeof content === 'string' ? content : fromUtf8(content);
  } catch {
    check(false, 'a message is not UTF-8');
  }
}

/**
 * @param {Uint8Array | string} content
 * @returns {any}
 * @throws {LedgerError} MALFORMED, TOO_LARGE
 */
export function parseJson(content) {
  check(content.length <= MAX_BYTES, `a message has more than ${MAX_BYTES} bytes`, 'TOO_LARGE');
  const json = textOf(content);
  let value;
  try {
    value = JSON.parse(json);
  } catch {
    check(false, 'a message is not JSON');
  }
  checkTokens(json);
  return value;
}
