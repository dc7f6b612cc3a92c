// Certificate verification, as specified in examples/municipality/docs/certificate-formats.md. It uses no clock, network or
// storage. A test checks that the Java library gives the same results.
import { utf8 } from '../../../js/client/bytes.js';
import { isRevoked, secondsOf } from './catalogue.js';
import { readCertificate } from './certificate.js';

/** @import { Field, IssuerKey, Kind } from './catalogue.js' */
/** @import { Certificate } from './certificate.js' */
/** @import { Knowledge } from './knowledge.js' */
/** @import { Challenge } from './sd-jwt.js' */

/** @typedef {'UNREADABLE' | 'UNKNOWN' | 'FORGED' | 'KEY_STOLEN' | 'OUTSIDE_TERMS' | 'NOT_THE_HOLDER'} Rejection */
/** @typedef {'REVOKED' | 'NOT_YET_VALID' | 'EXPIRED' | 'VALID'} Standing */

/**
 * The content of an authentic certificate.
 * @typedef {object} Statement
 * @property {Kind} kind
 * @property {{field: Field, value: string}[]} shown
 * @property {number} issuedAt Unix seconds
 * @property {number} validUntil Unix seconds
 * @property {'PROVEN' | 'NAMED' | 'NOT_SHOWN'} subject what ties the bearer to the subject
 */

/** @typedef {{outcome: Rejection | Standing, statement?: Statement}} Verdict */

/** How far the issuer's clock may be ahead of the checker's, in seconds. */
const CLOCK_TOLERANCE = 300;
const MAX_VALUE_BYTES = 255;

/** @type {Record<Field['type'], RegExp>} */
const VALUE_FORMS = {
  TEXT: /./s,
  DATE: /^\d{4}-\d\d-\d\d$/,
  NUMBER: /^(0|-?[1-9]\d{0,14})$/,
  YES_NO: /^(true|false)$/,
};

/**
 * @param {Certificate} certificate
 * @param {IssuerKey} key
 * @param {Kind} kind
 */
function isWithinTerms({ issuedAt, validUntil }, key, kind) {
  const wasSigning = key.from <= issuedAt && issuedAt <= key.signsUntil;
  const endsInTime = issuedAt < validUntil && validUntil <= Math.min(key.expires, issuedAt + kind.longest);
  return key.issuer === kind.issuer && wasSigning && endsInTime;
}

/**
 * @param {Kind} kind
 * @param {(string | undefined)[] | undefined} values
 * @returns {Statement['shown'] | undefined} undefined if they do not fit the kind
 */
function shownFields({ fields }, values) {
  const shown = values?.flatMap((value, position) => (value === undefined ? [] : { field: fields[position], value }));
  const fit = shown?.every(
    ({ field, value }) => VALUE_FORMS[field.type].test(value) && utf8(value).length <= MAX_VALUE_BYTES,
  );
  return fit ? shown : undefined;
}

/**
 * @param {Certificate} certificate
 * @param {IssuerKey} key
 * @param {number} now
 * @returns {Standing}
 */
function standingOf({ index, issuedAt, validUntil }, key, now) {
  if (isRevoked(key.statusList, index)) {
    return 'REVOKED';
  }
  if (issuedAt > now + CLOCK_TOLERANCE) {
    return 'NOT_YET_VALID';
  }
  return validUntil > now ? 'VALID' : 'EXPIRED';
}

/**
 * @param {Kind} kind
 * @param {Statement['shown']} shown
 * @returns {boolean} whether all fields that identify are shown
 */
export function namesSubject({ fields }, shown) {
  const identifying = fields.filter((field) => field.identifies);
  return identifying.length > 0 && identifying.every((wanted) => shown.some(({ field }) => field === wanted));
}

/** @param {string} text */
function tryToRead(text) {
  try {
    return readCertificate(text);
  } catch {
    return undefined;
  }
}

/**
 * @param {Omit<Knowledge, 'file' | 'checkpoint'>} knowledge
 * @param {string} text exactly as scanned
 * @param {number} time the checker's current time, in Unix milliseconds
 * @param {Challenge} [challenge] a challenge that the certificate holder must have signed; never reuse it
 * @returns {Promise<Verdict>} a verdict for any input text
 */
export async function checkCertificate(knowledge, text, time, challenge) {
  const now = secondsOf(Math.max(time, knowledge.time));
  const certificate = tryToRead(text);
  if (!certificate) {
    return { outcome: 'UNREADABLE' };
  }
  const key = knowledge.keys[certificate.key - 1];
  const kind = knowledge.kinds[certificate.kind - 1];
  if (!key || !kind) {
    return { outcome: 'UNKNOWN' };
  }
  const content = await certificate.open(key, knowledge.chainId).catch(() => undefined);
  if (!content) {
    return { outcome: 'FORGED' };
  }
  if (key.expires <= now) {
    return { outcome: 'EXPIRED' };
  }
  if (key.isStolen && !(content.fingerprint && key.vouched.has(content.fingerprint))) {
    return { outcome: 'KEY_STOLEN' };
  }
  const shown = shownFields(kind, content.valuesOf(kind));
  if (!shown || !isWithinTerms(certificate, key, kind)) {
    return { outcome: 'OUTSIDE_TERMS' };
  }

  const outcome = standingOf(certificate, key, now);
  const needsAnswer = outcome === 'VALID' && challenge !== undefined;
  if (needsAnswer && !(await certificate.answers(challenge, now))) {
    return { outcome: 'NOT_THE_HOLDER' };
  }
  const withoutAnswer = namesSubject(kind, shown) ? 'NAMED' : 'NOT_SHOWN';
  const { issuedAt, validUntil } = certificate;
  return { outcome, statement: { kind, shown, issuedAt, validUntil, subject: needsAnswer ? 'PROVEN' : withoutAnswer } };
}
