// A certificate in either format; see examples/municipality/docs/certificate-formats.md.
import { check } from '../../../js/client/errors.js';
import { PAPER_PREFIX, readPaperForm } from './paper-form.js';
import { readWalletForm } from './wallet-form.js';

/** @import { IssuerKey, Kind } from './catalogue.js' */
/** @import { Challenge } from './sd-jwt.js' */

/**
 * The content signed by the issuer.
 * @typedef {object} Content
 * @property {string} [fingerprint] by which an issuer vouches; only the paper form has one
 * @property {(kind: Kind) => (string | undefined)[] | undefined} valuesOf for each field its value if it is shown;
 *   undefined if the content is not of that kind
 */

/** @typedef {{challenge: Challenge, privateKey: CryptoKey, now: number}} HolderProof `now` in Unix milliseconds */

/**
 * A parsed but unverified certificate.
 * @typedef {object} Certificate
 * @property {number} key the number of the issuer's key
 * @property {number} kind
 * @property {number} index in the key's status list
 * @property {number} issuedAt Unix seconds
 * @property {number} validUntil Unix seconds
 * @property {string} [holder] the point of the subject's key
 * @property {(key: IssuerKey, chainId: string) => Promise<Content>} open rejects unless the key has signed it
 * @property {(challenge: Challenge, now: number) => Promise<boolean>} answers whether the holder has signed the
 *   challenge; `now` in Unix seconds
 * @property {(allNames: string[], names: string[], proof?: HolderProof) => Promise<string>} present the text that
 *   shows only some of the kind's fields; `allNames` in the kind's order
 */

export const MAX_TEXT_LENGTH = 32_768;

/**
 * @param {string} text exactly as it was scanned
 * @returns {Certificate}
 * @throws if it has neither form
 */
export function readCertificate(text) {
  check(text.length <= MAX_TEXT_LENGTH, 'the text is too long');
  return text.startsWith(PAPER_PREFIX) ? readPaperForm(text) : readWalletForm(text);
}
