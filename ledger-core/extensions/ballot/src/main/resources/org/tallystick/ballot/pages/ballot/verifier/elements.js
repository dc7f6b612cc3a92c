// Decodes group elements, and attributes an invalid one to its message.
import { LedgerError, check } from '../../../js/client/errors.js';
import { Element } from '../group.js';

/**
 * @param {string} encoded
 * @param {string} fault the reason that is thrown unless it is an element of the group
 * @returns {Element}
 */
export function decodeFor(encoded, fault) {
  try {
    return Element.decode(encoded);
  } catch (error) {
    throw error instanceof LedgerError ? new LedgerError(fault, error.message) : error;
  }
}

/**
 * Decodes a public key. Rejects the identity, whose private key is known to be 0.
 * @param {string} encoded
 * @param {string} fault
 * @returns {Element}
 */
export function decodeKey(encoded, fault) {
  const key = decodeFor(encoded, fault);
  check(!key.isIdentity, 'a public key is the identity', fault);
  return key;
}
