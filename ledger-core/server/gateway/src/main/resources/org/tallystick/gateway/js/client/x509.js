// Parses X.509 certificates and builds paths to a trusted root (RFC 5280). Does not check revocation.
import {
  Tag,
  bitsOf,
  contentOf,
  isSameBytes,
  numberOf,
  objectIdOf,
  partsOf,
  partsOfField,
  readDer,
  textOf,
  timeOf,
} from './der.js';
import { check } from './errors.js';
import { isSignedBy } from './x509-signatures.js';

/** @import { DerValue } from './der.js' */

/** @typedef {ReturnType<typeof readCertificate>} X509Certificate */

export const Extension = {
  SUBJECT_KEY_ID: '2.5.29.14',
  KEY_USAGE: '2.5.29.15',
  SUBJECT_ALTERNATIVE_NAME: '2.5.29.17',
  BASIC_CONSTRAINTS: '2.5.29.19',
  POLICIES: '2.5.29.32',
  EXTENDED_KEY_USAGE: '2.5.29.37',
};

/** Bits in the first byte of the key usage extension. */
export const KeyUsage = { DIGITAL_SIGNATURE: 0x80, NON_REPUDIATION: 0x40, CERTIFICATE_SIGNING: 0x04 };

const COMMON_NAME = '2.5.4.3';
const ORGANISATION = '2.5.4.10';
const PEM_CERTIFICATE = /-----BEGIN CERTIFICATE-----([A-Za-z0-9+/=\s]+)-----END CERTIFICATE-----/g;

/** @param {DerValue} extension */
export function readExtension(extension) {
  const [id, ...rest] = partsOf(extension);
  const isCritical = rest.length > 1 && contentOf(rest[0], Tag.BOOLEAN)[0] !== 0;
  return { id: objectIdOf(id), isCritical, value: contentOf(rest.at(-1), Tag.OCTET_STRING) };
}

/** @param {DerValue} name a distinguished name */
function shortName(name) {
  const attributes = partsOf(name).flatMap((set) => partsOf(set, Tag.SET).map((attribute) => partsOf(attribute)));
  const find = (/** @type {string} */ wanted) => attributes.find(([id]) => objectIdOf(id) === wanted)?.[1];
  const value = find(COMMON_NAME) ?? find(ORGANISATION);
  return value ? textOf(value) : '';
}

/**
 * @param {DerValue} certificate
 * @throws {LedgerError} MALFORMED
 */
export function readCertificate(certificate) {
  const [body, algorithm, signature] = partsOf(certificate);
  const fields = partsOf(body);
  const hasVersion = fields[0]?.tag === Tag.CONSTRUCTED_CONTEXT;
  const [serial, , issuer, validity, subject, publicKey] = fields.slice(hasVersion ? 1 : 0);
  const [notBefore, notAfter] = partsOf(validity);
  check(publicKey, 'a certificate has no key');
  return {
    encoded: certificate.encoded,
    serial: contentOf(serial, Tag.INTEGER),
    issuer: contentOf(issuer, Tag.SEQUENCE),
    subject: contentOf(subject, Tag.SEQUENCE),
    name: shortName(subject),
    notBefore: timeOf(notBefore),
    notAfter: timeOf(notAfter),
    publicKey,
    extensions: partsOfField(fields, 3).flatMap((list) => partsOf(list).map(readExtension)),
    signed: { message: body.encoded, algorithm, signature: bitsOf(signature) },
  };
}

/**
 * @param {string} pem one or more certificates
 * @returns {X509Certificate[]}
 * @throws {LedgerError} MALFORMED if the text has none, or a corrupt one
 */
export function readPem(pem) {
  const texts = Array.from(pem.matchAll(PEM_CERTIFICATE), ([, base64]) => base64.replace(/\s/g, ''));
  check(texts.length > 0, 'expected certificates in PEM format');
  return texts.map((base64) => {
    check(base64.length % 4 === 0 && /^[^=]+={0,2}$/.test(base64), 'a certificate is not in Base64');
    return readCertificate(readDer(Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))));
  });
}

/** @param {X509Certificate} certificate */
export function pemOf({ encoded }) {
  return `-----BEGIN CERTIFICATE-----\n${btoa(String.fromCharCode(...encoded))}\n-----END CERTIFICATE-----\n`;
}

/**
 * @param {X509Certificate} certificate
 * @param {string} id
 */
export function extensionOf(certificate, id) {
  const extension = certificate.extensions.find((candidate) => candidate.id === id);
  return extension && { isCritical: extension.isCritical, value: readDer(extension.value) };
}

/**
 * Whether any of the given key usages is allowed. A certificate that specifies no key usage allows all of them.
 * @param {X509Certificate} certificate
 * @param {number} usages bits of `KeyUsage`
 */
export function allowsUsage(certificate, usages) {
  const usage = extensionOf(certificate, Extension.KEY_USAGE);
  return usage === undefined || (bitsOf(usage.value)[0] & usages) !== 0;
}

/**
 * @param {X509Certificate} certificate
 * @param {number} below how many CA certificates are between this one and the end of the path
 */
function mayIssue(certificate, below) {
  const constraints = extensionOf(certificate, Extension.BASIC_CONSTRAINTS);
  const [isAuthority, maxBelow] = constraints ? partsOf(constraints.value) : [];
  const hasRight = isAuthority?.tag === Tag.BOOLEAN && isAuthority.content[0] !== 0;
  return (
    hasRight && (!maxBelow || below <= numberOf(maxBelow)) && allowsUsage(certificate, KeyUsage.CERTIFICATE_SIGNING)
  );
}

/**
 * An unsupported critical extension, such as name constraints, makes a certificate unusable.
 * @param {X509Certificate} certificate
 */
function isUnderstood({ extensions }) {
  return extensions.every(({ id, isCritical }) => !isCritical || Object.values(Extension).includes(id));
}

/**
 * Whether a trusted certificate can end a path. One whose issuer is also trusted serves only as an intermediate.
 * @param {X509Certificate} certificate
 * @param {X509Certificate[]} trusted
 */
function isTopmost({ issuer, subject }, trusted) {
  return isSameBytes(issuer, subject) || !trusted.some((other) => isSameBytes(other.subject, issuer));
}

/**
 * Finds the path from a certificate to a trusted one. Each certificate is tried once, so a hostile list costs little.
 * @param {X509Certificate} first
 * @param {{trusted: X509Certificate[], others: X509Certificate[]}} known `others` can only be intermediates
 * @param {(certificate: X509Certificate) => boolean} isUsable a further condition for each one on the path
 * @returns {Promise<X509Certificate[] | null>} from the first to the trusted one
 * @throws {LedgerError} UNSUPPORTED, or MALFORMED
 */
export function findPath(first, { trusted, others }, isUsable) {
  const roots = trusted.filter((certificate) => isTopmost(certificate, trusted));
  const untried = new Set([...trusted, ...others]);

  /**
   * @param {X509Certificate} certificate
   * @param {number} position in the path
   * @returns {Promise<X509Certificate[] | null>}
   */
  async function pathFrom(certificate, position) {
    untried.delete(certificate);
    if (!isUsable(certificate) || !isUnderstood(certificate)) {
      return null;
    }
    if (roots.some(({ encoded }) => isSameBytes(encoded, certificate.encoded))) {
      return [certificate];
    }
    for (const issuer of untried) {
      const fits = isSameBytes(issuer.subject, certificate.issuer) && mayIssue(issuer, position);
      const above =
        fits && (await isSignedBy(certificate.signed, issuer.publicKey)) && (await pathFrom(issuer, position + 1));
      if (above) {
        return [certificate, ...above];
      }
    }
    return null;
  }

  return pathFrom(first, 0);
}
