// Verifies an RFC 3161 time stamp against the certificates of the trusted authorities.
import { digest } from './bytes.js';
import { Tag, contentOf, isSameBytes, numberOf, objectIdOf, partsOf, partsOfField, readDer, timeOf } from './der.js';
import { check, safeText } from './errors.js';
import { Extension, KeyUsage, allowsUsage, extensionOf, findPath, readCertificate, readExtension } from './x509.js';
import { hashNameOf, isSignedBy } from './x509-signatures.js';

/** @import { DerValue } from './der.js' */
/** @import { X509Certificate } from './x509.js' */

/**
 * The result of verifying a time stamp. Times are Unix milliseconds.
 * @typedef {{status: 'CONFIRMED', witness: string, time: number, validUntil: number}
 *   | {status: 'UNCHECKED' | 'REFUTED', reason: string}} StampFinding
 */

const SIGNED_DATA = '1.2.840.113549.1.7.2';
const TIME_STAMP_INFO = '1.2.840.113549.1.9.16.1.4';
const TIME_STAMPING = '1.3.6.1.5.5.7.3.8';
const ANY_PURPOSE = '2.5.29.37.0';
const MAX_CERTIFICATES = 8;

const Attribute = {
  CONTENT_TYPE: '1.2.840.113549.1.9.3',
  MESSAGE_DIGEST: '1.2.840.113549.1.9.4',
  SIGNING_CERTIFICATE: '1.2.840.113549.1.9.16.2.12',
  SIGNING_CERTIFICATE_V2: '1.2.840.113549.1.9.16.2.47',
};

/**
 * The authority's stated accuracy in milliseconds, rounded up.
 * @param {DerValue | undefined} field the one after the time, which is the accuracy if there is one
 */
function accuracyOf(field) {
  const parts = field?.tag === Tag.SEQUENCE ? partsOf(field) : [];
  const [seconds, millis, micros] = [Tag.INTEGER, Tag.CONTEXT, Tag.CONTEXT + 1].map((tag) => {
    const part = parts.find((candidate) => candidate.tag === tag);
    return part ? numberOf(part, tag) : 0;
  });
  return 1_000 * seconds + millis + Math.ceil(micros / 1_000);
}

/** @param {Uint8Array} encoded a TSTInfo */
function readInfo(encoded) {
  const [version, , imprint, , time, ...optional] = partsOf(readDer(encoded));
  check(numberOf(version) === 1, 'the stamp has an unknown version');
  check(
    !partsOfField(optional, 1).some((extension) => readExtension(extension).isCritical),
    'the stamp has a critical extension',
  );
  const [algorithm, hashed] = partsOf(imprint);
  return {
    algorithm,
    hashed: contentOf(hashed, Tag.OCTET_STRING),
    time: timeOf(time),
    accuracy: accuracyOf(optional[0]),
  };
}

/** @param {DerValue} signerInfo of RFC 5652, section 5.3 */
function readSigner(signerInfo) {
  const [, id, hashAlgorithm, signedAttributes, algorithm, signature] = partsOf(signerInfo);
  const attributes = partsOf(signedAttributes, Tag.CONSTRUCTED_CONTEXT).map((attribute) => partsOf(attribute));
  const hash = hashNameOf(hashAlgorithm);
  const message = Uint8Array.from(signedAttributes.encoded);
  message[0] = Tag.SET; // they are signed as a plain set
  return {
    id,
    hash,
    attributes: new Map(attributes.map(([type, values]) => [objectIdOf(type), partsOf(values, Tag.SET)[0]])),
    signed: { message, algorithm, signature: contentOf(signature, Tag.OCTET_STRING), hash },
  };
}

/** @param {Uint8Array} token a TimeStampToken */
function readToken(token) {
  const [type, ...content] = partsOf(readDer(token));
  check(objectIdOf(type) === SIGNED_DATA, 'it is not a time stamp');
  const [, , encapsulated, ...rest] = partsOf(partsOfField(content, 0)[0]);
  const [contentType, ...wrapped] = partsOf(encapsulated);
  const signers = partsOf(rest.at(-1), Tag.SET);
  check(objectIdOf(contentType) === TIME_STAMP_INFO && signers.length === 1, 'it is not a time stamp of one signer');
  const certificates = partsOfField(rest, 0).filter(({ tag }) => tag === Tag.SEQUENCE);
  check(certificates.length <= MAX_CERTIFICATES, 'the stamp has too many certificates');
  return {
    content: contentOf(partsOfField(wrapped, 0)[0], Tag.OCTET_STRING),
    certificates: certificates.map(readCertificate),
    signer: readSigner(signers[0]),
  };
}

/**
 * @param {DerValue} id a SignerIdentifier
 * @param {X509Certificate} certificate
 */
function identifies(id, certificate) {
  if (id.tag === Tag.CONTEXT) {
    const keyId = extensionOf(certificate, Extension.SUBJECT_KEY_ID);
    return keyId !== undefined && isSameBytes(keyId.value.content, id.content);
  }
  const [issuer, serial] = partsOf(id);
  const isOfIssuer = isSameBytes(contentOf(issuer, Tag.SEQUENCE), certificate.issuer);
  return isOfIssuer && isSameBytes(contentOf(serial, Tag.INTEGER), certificate.serial);
}

/**
 * Whether the signed attributes identify this exact certificate (RFC 5035), not just one with the same key.
 * @param {Map<string, DerValue>} attributes
 * @param {X509Certificate} certificate
 */
async function namesCertificate(attributes, certificate) {
  const second = attributes.get(Attribute.SIGNING_CERTIFICATE_V2);
  const [ids] = partsOf(second ?? attributes.get(Attribute.SIGNING_CERTIFICATE));
  const fields = partsOf(partsOf(ids)[0]);
  const namesHash = fields[0]?.tag === Tag.SEQUENCE;
  const usualHash = second ? 'SHA-256' : 'SHA-1';
  const actual = await digest(namesHash ? hashNameOf(fields[0]) : usualHash, certificate.encoded);
  return isSameBytes(contentOf(fields[namesHash ? 1 : 0], Tag.OCTET_STRING), actual);
}

/**
 * RFC 3161, section 2.3: time stamping must be the key's only purpose.
 * @param {X509Certificate} certificate
 */
function isForStamping(certificate) {
  const extension = extensionOf(certificate, Extension.EXTENDED_KEY_USAGE);
  const purposes = extension?.isCritical ? partsOf(extension.value).map(objectIdOf) : [];
  const maySign = allowsUsage(certificate, KeyUsage.DIGITAL_SIGNATURE | KeyUsage.NON_REPUDIATION);
  return purposes.length === 1 && purposes[0] === TIME_STAMPING && maySign;
}

/**
 * An issuer restricted to other purposes cannot certify time stamps.
 * @param {X509Certificate} certificate
 */
function allowsStamping(certificate) {
  const extension = extensionOf(certificate, Extension.EXTENDED_KEY_USAGE);
  return !extension || partsOf(extension.value).some((id) => [TIME_STAMPING, ANY_PURPOSE].includes(objectIdOf(id)));
}

/**
 * @param {ReturnType<typeof readToken>} token
 * @param {X509Certificate} certificate the signer's
 */
async function checkSignature({ content, signer }, certificate) {
  const { attributes, hash, signed } = signer;
  const signedDigest = contentOf(attributes.get(Attribute.MESSAGE_DIGEST), Tag.OCTET_STRING);
  const isOfContent =
    objectIdOf(attributes.get(Attribute.CONTENT_TYPE)) === TIME_STAMP_INFO &&
    isSameBytes(signedDigest, await digest(hash, content));
  check(isOfContent && (await isSignedBy(signed, certificate.publicKey)), 'the signature of the stamp is wrong');
  check(await namesCertificate(attributes, certificate), 'the stamp names another certificate');
  check(isForStamping(certificate), 'the certificate of the signer is not for time stamps');
}

/**
 * @param {Uint8Array} encoded
 * @param {(hashName: string) => Promise<Uint8Array | null>} stampedDigest
 * @param {X509Certificate[]} trusted
 * @returns {Promise<StampFinding>}
 */
async function examine(encoded, stampedDigest, trusted) {
  const token = readToken(encoded);
  const { algorithm, hashed, time, accuracy } = readInfo(token.content);
  const expected = await stampedDigest(hashNameOf(algorithm));
  check(expected && isSameBytes(expected, hashed), 'the stamp covers different data');

  const certificate = [...token.certificates, ...trusted].find((known) => identifies(token.signer.id, known));
  if (!certificate) {
    return { status: 'UNCHECKED', reason: 'the certificate of its signer is not known here' };
  }
  await checkSignature(token, certificate);

  const wasValid = (/** @type {X509Certificate} */ { notBefore, notAfter }) => notBefore <= time && time <= notAfter;
  check(wasValid(certificate), 'the certificate of the signer was not valid at the time of the stamp');
  const path = await findPath(
    certificate,
    { trusted, others: token.certificates },
    (link) => wasValid(link) && allowsStamping(link),
  );
  if (path === null) {
    return { status: 'UNCHECKED', reason: 'no trusted authority vouched for its signer at that time' };
  }
  const validUntil = Math.min(...path.map(({ notAfter }) => notAfter));
  return { status: 'CONFIRMED', witness: safeText(certificate.name), time: time + accuracy, validUntil };
}

/**
 * Verifies a time stamp as of its own time. The caller must check whether its certificates have since expired.
 * @param {Uint8Array} token a TimeStampToken in DER
 * @param {(hashName: string) => Promise<Uint8Array | null>} stampedDigest what it must have for a hash function
 * @param {X509Certificate[]} trusted
 * @returns {Promise<StampFinding>} also for bytes that are no stamp
 */
export function checkTimeStamp(token, stampedDigest, trusted) {
  return examine(token, stampedDigest, trusted).catch(({ reason, message }) => ({
    status: reason === 'UNSUPPORTED' ? 'UNCHECKED' : 'REFUTED',
    reason: message,
  }));
}
