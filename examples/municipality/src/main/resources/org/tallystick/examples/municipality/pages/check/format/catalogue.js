// Reads the kinds, keys and lists of the `certificates` contract from the claims of a verified proof.
import { join } from '../../../js/client/bytes.js';
import { checkProven } from '../../../js/client/errors.js';
import { rowKey, rowValue } from '../../../js/client/records.js';
import { DURATION } from '../../../js/client/scalars.js';
import { SCHEMA } from './schema.js';

/** @import { ClaimedValue } from '../../../js/client/claims.js' */

/** @typedef {{nl: string, en: string}} Wording */

/**
 * @typedef {object} Field
 * @property {string} name
 * @property {Wording} label
 * @property {'TEXT' | 'DATE' | 'NUMBER' | 'YES_NO'} type
 * @property {boolean} identifies whether a checker compares it with an identity card
 * @property {{field: string, years: number}} [age] for an answer that was derived on the day of issue
 */

/**
 * As `CertificateRecords.Definition`, but `longest` is in seconds.
 * @typedef {{issuer: string, name: string, issuerName: Wording, title: Wording, fields: Field[], longest: number}} Kind
 */

/**
 * A key with its lists, which are empty once it has expired. Times are Unix seconds.
 * @typedef {object} IssuerKey
 * @property {string} issuer
 * @property {string} point
 * @property {string} address
 * @property {number} from
 * @property {number} signsUntil
 * @property {number} expires
 * @property {boolean} isStolen
 * @property {Uint8Array} statusList
 * @property {Set<string>} vouched fingerprints
 */

/** @typedef {{kinds: Kind[], keys: IssuerKey[]}} Catalogue the first of each has the number 1 */
/** @typedef {(table: string, key: unknown) => any} RowReader gives undefined for a row that is proven absent */

export const LIST_SIZE = 131_072;

const STATUS_PAGES = 4;
const PAGE_BYTES = LIST_SIZE / 8 / STATUS_PAGES;
const VOUCHERS_A_PAGE = 1_000;

/**
 * @param {number | string} time Unix milliseconds, or ISO 8601
 * @returns {number} whole Unix seconds, rounded down
 */
export function secondsOf(time) {
  return Math.floor(new Date(time).getTime() / 1_000);
}

/**
 * @template T
 * @param {number} length
 * @param {(index: number) => T} make
 */
function listOf(length, make) {
  return Array.from({ length }, (_, index) => make(index));
}

/**
 * A row without a claim is an error, so a proof that omits a revocation is never mistaken for an empty list.
 * @param {ClaimedValue[]} values
 * @returns {RowReader}
 */
function rowReader(values) {
  const claims = values.filter(({ space }) => space === SCHEMA.contract);
  const rows = new Map(claims.map(({ key, value }) => [key, value]));
  return (table, key) => {
    const value = rows.get(rowKey(SCHEMA, table, key));
    checkProven(value !== undefined, `the proof lacks a row of ${table}`);
    return value === null ? undefined : rowValue(SCHEMA, table, value);
  };
}

/**
 * @param {RowReader} row
 * @param {number} number
 * @returns {Kind}
 */
function readKind(row, number) {
  const { definition } = row('kinds', number);
  return { ...definition, longest: secondsOf(Number(DURATION.toNumber(definition.longest))) };
}

/**
 * @param {RowReader} row
 * @param {number} key its number
 * @param {number} confirmedAt the head's time, in milliseconds
 * @returns {IssuerKey}
 */
function readKey(row, key, confirmedAt) {
  const { terms, signsUntil, stolen, vouched } = row('keys', key);
  const hasLists = Date.parse(terms.expires) > confirmedAt;
  const statusPages = hasLists ? STATUS_PAGES : 0;
  const voucherPages = hasLists ? Math.ceil(vouched / VOUCHERS_A_PAGE) : 0;
  return {
    issuer: terms.issuer,
    point: terms.publicKey,
    address: terms.address,
    from: secondsOf(terms.from),
    signsUntil: secondsOf(signsUntil),
    expires: secondsOf(terms.expires),
    isStolen: stolen !== undefined,
    statusList: join(listOf(statusPages, (page) => row('statusPages', { key, page }) ?? new Uint8Array(PAGE_BYTES))),
    vouched: new Set(listOf(voucherPages, (page) => row('vouchers', { key, page }).fingerprints).flat()),
  };
}

/**
 * @param {ClaimedValue[]} values of a verified proof
 * @returns {Catalogue}
 * @throws {LedgerError} BAD_PROOF if a claim is missing
 */
export function readCatalogue(values) {
  const row = rowReader(values);
  const head = row('head', null) ?? { kinds: 0, keys: 0 };
  return {
    kinds: listOf(head.kinds, (index) => readKind(row, index + 1)),
    keys: listOf(head.keys, (index) => readKey(row, index + 1, Date.parse(head.at))),
  };
}

/**
 * @param {Uint8Array} statusList with the lowest bit of each byte first
 * @param {number} index
 * @returns {boolean}
 * @throws {LedgerError} BAD_PROOF for an index outside the list
 */
export function isRevoked(statusList, index) {
  checkProven(index >= 0 && index < 8 * statusList.length, 'the index is outside the status list');
  return ((statusList[index >> 3] >> (index & 7)) & 1) === 1;
}
