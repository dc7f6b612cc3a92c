// The compact certificate format for QR codes: "Paper format" in examples/municipality/docs/certificate-formats.md.
import {
  ByteReader,
  SIGNATURE_SIZE,
  U16,
  U8,
  fromUtf8,
  join,
  sha256,
  sizedText,
  tag,
  toHex,
  utf8,
} from '../../../js/client/bytes.js';
import { check } from '../../../js/client/errors.js';
import { fromBase45, toBase45 } from './base45.js';
import { LIST_SIZE } from './catalogue.js';
import { POINT_SIZE, isSignedWith, signWith } from './es256.js';

/** @import { Certificate } from './certificate.js' */
/** @import { Challenge } from './sd-jwt.js' */

/** @typedef {{digest: string} | {salt: Uint8Array, value: string}} PaperField hidden or shown */

export const PAPER_PREFIX = 'TSC:';

const VERSION = 1;
const U24 = 3;
const U40 = 5;
const MAX_FIELDS = 16;
const SALT_SIZE = 16;
const HIDDEN = 0;

/**
 * @param {ByteReader} input
 * @returns {PaperField}
 */
function readField(input) {
  const size = input.uint(U8);
  return size === HIDDEN ? { digest: input.hash() } : { salt: input.raw(SALT_SIZE), value: fromUtf8(input.raw(size)) };
}

/** @param {PaperField} field */
function writeField(field) {
  return 'digest' in field ? [HIDDEN, field.digest] : [utf8(field.value).length, field.salt, utf8(field.value)];
}

/**
 * @param {PaperField} field
 * @param {number} position
 */
async function digestOf(field, position) {
  return 'digest' in field ? field.digest : sha256(tag('field'), position, field.salt, utf8(field.value));
}

/** @param {ByteReader} input */
function readParts(input) {
  input.expect('version of a certificate', VERSION);
  const terms = {
    key: input.uint(U16),
    kind: input.uint(U16),
    index: input.uint(U24, LIST_SIZE - 1),
    issuedAt: input.uint(U40),
    validUntil: input.uint(U40),
    holder: input.flag() ? toHex(input.raw(POINT_SIZE)) : undefined,
  };
  const count = input.uint(U8, MAX_FIELDS);
  check(count > 0, 'a certificate has a field');
  const header = input.since(0);
  const fields = Array.from({ length: count }, () => readField(input));
  const signature = input.raw(SIGNATURE_SIZE);
  const shown = input.since(0);
  return { terms, header, fields, signature, shown, answer: input.isAtEnd ? undefined : input.raw(SIGNATURE_SIZE) };
}

/**
 * The message that the certificate holder signs.
 * @param {Challenge} challenge
 * @param {Uint8Array} shown all bytes up to and including the issuer's signature
 */
function answerMessage({ audience, nonce }, shown) {
  return [tag('show1'), sizedText(audience), sizedText(nonce), shown];
}

/**
 * @param {string} text that begins with `PAPER_PREFIX`
 * @returns {Certificate}
 * @throws if it is not of this form
 */
export function readPaperForm(text) {
  const bytes = fromBase45(text.slice(PAPER_PREFIX.length));
  const { terms, header, fields, signature, shown, answer } = ByteReader.whole(bytes, readParts);
  const values = fields.map((field) => ('value' in field ? field.value : undefined));
  return {
    ...terms,

    async open(key, chainId) {
      const signed = [tag('cert1'), chainId, header, await Promise.all(fields.map(digestOf))];
      check(await isSignedWith(key.point, signature, signed), "the issuer's signature is wrong");
      return {
        fingerprint: await sha256(signed),
        valuesOf: (kind) => (kind.fields.length === values.length ? values : undefined),
      };
    },

    async answers(challenge) {
      return !!terms.holder && !!answer && isSignedWith(terms.holder, answer, answerMessage(challenge, shown));
    },

    async present(allNames, names, proof) {
      const chosen = fields.map(async (field, position) =>
        names.includes(allNames[position]) ? field : { digest: await digestOf(field, position) },
      );
      const presented = join(header, (await Promise.all(chosen)).map(writeField), signature);
      const newAnswer = proof ? await signWith(proof.privateKey, answerMessage(proof.challenge, presented)) : [];
      return PAPER_PREFIX + toBase45(join(presented, newAnswer));
    },
  };
}
