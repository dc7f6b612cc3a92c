// Verifies a proof's anchor, following docs/features/anchors.md.
import { ByteReader, U16, U32, U64, U8, fromHex, fromUtf8, sha256, tag, toHex } from './bytes.js';
import { isIncluded, readPath } from './claims.js';
import { isSameBytes } from './der.js';
import { check, checkProven } from './errors.js';
import { checkTimeStamp } from './time-stamps.js';
import { instantText } from './values.js';

/** @import { StampFinding } from './time-stamps.js' */
/** @import { X509Certificate } from './x509.js' */

/**
 * The result of verifying one witness receipt. Only CONFIRMED is evidence. LAPSED means a valid time stamp whose
 * certificates expired without a renewal in this file. UNCHECKED means an untrusted witness, or one that this client
 * cannot query, such as Ethereum.
 * @typedef {object} Testimony
 * @property {'CONFIRMED' | 'LAPSED' | 'UNCHECKED' | 'REFUTED'} status
 * @property {string} kind such as `rfc3161` or `ethereum`
 * @property {string} [witness] if confirmed or lapsed: the name in its certificate
 * @property {string} [time] if confirmed or lapsed: when the witness saw the checkpoint, at the latest
 * @property {string} [validUntil] if confirmed or lapsed: by when the file needs a further renewal
 * @property {string} [reason] if unchecked or refuted
 */

/**
 * @typedef {object} Anchor
 * @property {string} size the number of blocks in the anchored history
 * @property {string} root of that history
 * @property {string} [existedBy] the earliest time of a confirmed receipt; without it the anchor shows nothing
 * @property {Testimony[]} receipts
 */

/** @typedef {ReturnType<typeof readEvidence>} Evidence */

const VERSION = 1;
const MAX_RECEIPTS = 8;
const MAX_RENEWALS = 200;
const MAX_KIND_BYTES = 64;
const MAX_NOTE_BYTES = 8_192;
const MAX_RECEIPT_BYTES = 16_384;
const CHECKPOINT = /^tallystick\/([0-9a-f]{64})\n([1-9]\d{0,14})\n([A-Za-z0-9+/]{43}=)\n\n(— .+\n)+$/;

/**
 * Splits a file into proof and anchor without verifying either.
 * @param {Uint8Array} file
 * @returns {{proof: Uint8Array, anchor: Uint8Array | null}}
 * @throws {LedgerError} MALFORMED
 */
export function splitAnchor(file) {
  // Not a module constant, as the module must load without TextEncoder.
  const mark = tag('fixed');
  const trailerAt = file.length - U32 - mark.length;
  if (trailerAt < 0 || !isSameBytes(file.subarray(-mark.length), mark)) {
    return { proof: file, anchor: null };
  }
  const start = trailerAt - new ByteReader(file.subarray(trailerAt)).uint(U32, trailerAt);
  return { proof: file.subarray(0, start), anchor: file.subarray(start, trailerAt) };
}

/** @param {ByteReader} input */
function readReceipt(input) {
  return { kind: input.text(MAX_KIND_BYTES), bytes: input.bytes(U16, MAX_RECEIPT_BYTES) };
}

/** @param {ByteReader} input */
function readRenewal(input) {
  return {
    ...readReceipt(input),
    size: input.uint(U64),
    root: input.hash(),
    covered: input.list(U8, () => ({ position: input.uint(U8), index: input.uint(U64), path: readPath(input) })),
  };
}

/** @param {ByteReader} input */
function readEvidence(input) {
  input.expect('version of an anchor', VERSION);
  return {
    checkpoint: input.bytes(U16, MAX_NOTE_BYTES),
    path: readPath(input),
    receipts: input.list(U8, () => readReceipt(input), MAX_RECEIPTS),
    renewals: input.list(U8, () => readRenewal(input), MAX_RENEWALS),
  };
}

/**
 * Parses a checkpoint note. Its signatures identify the publisher; the timestamp does not depend on them.
 * @param {Uint8Array} note
 */
function readHistory(note) {
  const [, chainId, size, root] = CHECKPOINT.exec(fromUtf8(note)) ?? [];
  check(root, 'the anchor has no checkpoint of a ledger');
  const rootBytes = Uint8Array.from(atob(root), (character) => character.charCodeAt(0));
  return { chainId, size: Number(size), root: toHex(rootBytes) };
}

/**
 * Returns the history that an anchor covers, without verifying it.
 * @param {Uint8Array} encoded from `splitAnchor`
 * @throws {LedgerError} MALFORMED
 */
export function historyIn(encoded) {
  return readHistory(ByteReader.whole(encoded, readEvidence).checkpoint);
}

/**
 * Whether an anchor includes an older copy's checkpoint and receipts, and has been renewed at least as far.
 * @param {Uint8Array} encoded from `splitAnchor`
 * @param {Uint8Array} olderCopy
 */
export function keepsAllOf(encoded, olderCopy) {
  const [newer, older] = [encoded, olderCopy].map((bytes) => ByteReader.whole(bytes, readEvidence));
  const renewedLeaves = (/** @type {Evidence} */ { renewals }) => Math.max(0, ...renewals.map(({ size }) => size));
  const hasReceipts = older.receipts.every((kept) =>
    newer.receipts.some(({ kind, bytes }) => kind === kept.kind && isSameBytes(bytes, kept.bytes)),
  );
  return isSameBytes(newer.checkpoint, older.checkpoint) && hasReceipts && renewedLeaves(newer) >= renewedLeaves(older);
}

/** @param {Evidence} evidence */
async function checkRenewedTrees({ receipts, renewals }) {
  const earlier = [...receipts];
  for (const renewal of renewals) {
    const { size, root, covered } = renewal;
    checkProven(size > 0 && covered.length <= earlier.length, 'a renewal may cover only receipts that precede it');
    for (const { position, index, path } of covered) {
      const isCovered =
        position < earlier.length && (await isIncluded(earlier[position].bytes, path, { index, size, root }));
      checkProven(isCovered, 'a renewal does not cover the receipt that it references');
    }
    earlier.push(renewal);
  }
}

/**
 * @param {{kind: string, bytes: Uint8Array}} receipt
 * @param {string} fixed the SHA-256 hash that it must be of
 * @param {X509Certificate[]} authorities
 * @returns {Promise<StampFinding>}
 */
async function checkReceipt({ kind, bytes }, fixed, authorities) {
  if (kind !== 'rfc3161') {
    return { status: 'UNCHECKED', reason: 'this client checks only time stamps of RFC 3161' };
  }
  return checkTimeStamp(bytes, async (hashName) => (hashName === 'SHA-256' ? fromHex(fixed) : null), authorities);
}

/**
 * Verifies the checkpoint's receipts. A renewal stamped before a receipt expires extends its validity.
 * @param {Evidence} evidence
 * @param {X509Certificate[]} authorities
 */
async function checkReceipts({ checkpoint, receipts, renewals }, authorities) {
  const fixed = await sha256(checkpoint);
  const findings = await Promise.all([
    ...receipts.map((receipt) => checkReceipt(receipt, fixed, authorities)),
    ...renewals.map((renewal) => checkReceipt(renewal, renewal.root, authorities)),
  ]);
  const ownEnds = findings.map((finding) => (finding.status === 'CONFIRMED' ? finding.validUntil : -Infinity));
  for (let index = renewals.length - 1; index >= 0; index--) {
    const renewal = findings[receipts.length + index];
    for (const { position } of renewals[index].covered) {
      const earlier = findings[position];
      if (renewal.status === 'CONFIRMED' && earlier.status === 'CONFIRMED' && renewal.time <= ownEnds[position]) {
        earlier.validUntil = Math.max(earlier.validUntil, renewal.validUntil);
      }
    }
  }
  return findings.slice(0, receipts.length);
}

/**
 * @param {string} kind
 * @param {StampFinding} finding
 * @param {number} now
 * @returns {Testimony}
 */
function testimony(kind, finding, now) {
  if (finding.status !== 'CONFIRMED') {
    return { kind, ...finding };
  }
  const { witness, time, validUntil } = finding;
  const status = now <= validUntil ? 'CONFIRMED' : 'LAPSED';
  return { kind, status, witness, time: instantText(time), validUntil: instantText(validUntil) };
}

/**
 * @param {Uint8Array} encoded from `splitAnchor`
 * @param {{chainId: string, height: number, hash: string}} block that a verified proof is about
 * @param {{authorities: X509Certificate[], now: number}} trust
 * @returns {Promise<Anchor>}
 * @throws {LedgerError} if the anchor is corrupt or for another block, or has a false receipt and no confirmed one
 */
export async function checkAnchor(encoded, block, { authorities, now }) {
  const evidence = ByteReader.whole(encoded, readEvidence);
  check(evidence.receipts.length > 0, 'the anchor has no receipt');
  const { chainId, size, root } = readHistory(evidence.checkpoint);
  checkProven(chainId === block.chainId, 'the anchor belongs to another ledger');
  const isCovered = await isIncluded(block.hash, evidence.path, { index: block.height, size, root });
  checkProven(isCovered, `block ${block.height} is not in the anchored history`);
  await checkRenewedTrees(evidence);

  const findings = await checkReceipts(evidence, authorities);
  const receipts = findings.map((finding, index) => testimony(evidence.receipts[index].kind, finding, now));
  const times = receipts.flatMap(({ status, time }) => (status === 'CONFIRMED' && time ? [Date.parse(time)] : []));
  if (times.length > 0) {
    return { size: String(size), root, existedBy: instantText(Math.min(...times)), receipts };
  }
  const refuted = receipts.find(({ status }) => status === 'REFUTED');
  checkProven(!refuted, `a receipt of the anchor is false: ${refuted?.reason}`);
  return { size: String(size), root, receipts };
}
