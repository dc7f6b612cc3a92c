// A verifier's challenge uses the printed code format, so that a certificate holder can scan or type it.
import { ensure, newCode, parseCode } from '../kit/kit.js';
import './texts.js';

/** @import { Challenge } from './format/sd-jwt.js' */

const KIND = 'Q';

/** The verifier has no verifiable identity; the certificate holder sees it in person. */
const AUDIENCE = 'in-person';

/** @returns {Challenge} its nonce is the code to show, with 90 random bits */
export function newChallenge() {
  return { audience: AUDIENCE, nonce: newCode(KIND) };
}

/**
 * @param {string} code as scanned or typed by the certificate holder
 * @returns {Challenge}
 * @throws MistypedCode, or NoChallenge for a different kind of code
 */
export function challengeOf(code) {
  const nonce = parseCode(code);
  ensure(nonce.startsWith(KIND), 'NoChallenge');
  return { audience: AUDIENCE, nonce };
}
