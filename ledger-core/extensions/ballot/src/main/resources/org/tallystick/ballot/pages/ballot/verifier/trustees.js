// Verifies an election's key generation. See "Verification keys" to "Trustees" in the specification.
import { check } from '../../../js/client/errors.js';
import { challengeOf } from '../claims.js';
import { GENERATOR, IDENTITY, parseScalar, sumOf } from '../group.js';
import { decodeFor, decodeKey } from './elements.js';
import { CERTIFICATE, COMMITMENTS, readMessage } from './messages.js';

/** @import { Element } from '../group.js' */
/** @import { PedersenTrustees, SingleTrustee, WrittenProof } from './messages.js' */
/** @import { Setup } from './record.js' */

/**
 * A threshold group of trustees that holds one part of the election key. A mandatory trustee is a 1-of-1 group.
 * @typedef {object} KeyHolders
 * @property {number} threshold
 * @property {Element[]} verificationKeys one for each trustee
 * @property {Element} part
 */

const GROUP = 'Ed25519';
export const MAX_TRUSTEES = 32;

/**
 * Verifies a proof of knowledge of a private key.
 * @param {Element} key
 * @param {string} context what is hashed before the commitment
 * @param {WrittenProof} proof
 * @param {string} subject for the message
 */
async function checkKnowledge(key, context, proof, subject) {
  const challenge = parseScalar(proof.challenge);
  const commitment = GENERATOR.times(parseScalar(proof.response)).plus(key.times(challenge));
  check((await challengeOf(context, [commitment])) === challenge, `the proof for ${subject} is wrong`, 'TRUSTEES');
}

/** @param {SingleTrustee} trustee */
async function checkVerificationKey({ pok, public_key: encoded }) {
  const key = decodeKey(encoded, 'TRUSTEES');
  await checkKnowledge(key, `pok|${GROUP}|${encoded}`, pok, 'a verification key');
  return key;
}

/**
 * Verifies everything signed by one trustee in a group.
 * @param {PedersenTrustees} group
 * @param {number} place from 0
 * @returns {Promise<Element[]>} the commitments to its polynomial, the constant one first
 */
async function checkDealer({ threshold, certs, coefexps, signatures, verification_keys: keys }, place) {
  const { context, verification, encryption } = readMessage(CERTIFICATE, certs[place].message);
  const expected = { group: GROUP, size: certs.length, threshold, index: place + 1 };
  check(JSON.stringify(context) === JSON.stringify(expected), 'a certificate is for another place', 'TRUSTEES');
  const signer = decodeKey(verification, 'TRUSTEES');
  decodeKey(encryption, 'TRUSTEES');
  const commitments = readMessage(COMMITMENTS, coefexps[place].message).coefexps;
  check(commitments.length === threshold, 'the degree of a polynomial does not fit the threshold', 'TRUSTEES');

  const signed = [
    certs[place],
    coefexps[place],
    { message: `certs_sig|${JSON.stringify({ certs, coefexps: commitments })}`, signature: signatures[place] },
    { message: keys[place].public_key, signature: keys[place].signature },
  ];
  for (const { message, signature } of signed) {
    await checkKnowledge(signer, `sigmsg|${message}`, signature, `a signature of trustee ${place + 1}`);
  }
  return commitments.map((commitment) => decodeFor(commitment, 'TRUSTEES'));
}

/**
 * @param {PedersenTrustees} group
 * @returns {Promise<KeyHolders>}
 */
async function checkGroup(group) {
  const { threshold, certs, coefexps, signatures, verification_keys: keys } = group;
  const isComplete = [coefexps, signatures, keys].every(({ length }) => length === certs.length);
  check(threshold >= 1 && threshold <= certs.length, `the threshold is ${threshold} of ${certs.length}`, 'TRUSTEES');
  check(isComplete, 'a trustee lacks a message');
  /** @type {Element[]} the commitments to the sum of all polynomials */
  let joint = Array(threshold).fill(IDENTITY);
  for (const place of certs.keys()) {
    const commitments = await checkDealer(group, place);
    joint = joint.map((sum, degree) => sum.plus(commitments[degree]));
  }
  const verificationKeys = [];
  for (const [place, signedKey] of keys.entries()) {
    const key = await checkVerificationKey(signedKey);
    const expected = sumOf(joint.map((commitment, degree) => commitment.times(BigInt(place + 1) ** BigInt(degree))));
    check(key.equals(expected), 'a verification key does not follow from the polynomials', 'TRUSTEES');
    verificationKeys.push(key);
  }
  return { threshold, verificationKeys, part: joint[0] };
}

/**
 * @param {SingleTrustee} trustee
 * @returns {Promise<KeyHolders>}
 */
async function checkSingle(trustee) {
  const key = await checkVerificationKey(trustee);
  return { threshold: 1, verificationKeys: [key], part: key };
}

/**
 * @param {Pick<Setup, 'election' | 'trustees'>} setup
 * @returns {Promise<KeyHolders[]>} in the order in which the trustees are numbered
 * @throws {LedgerError} TRUSTEES, ELECTION_KEY, MALFORMED, SCALAR, TOO_LARGE
 */
export async function checkTrustees({ election, trustees }) {
  const count = trustees.reduce((sum, [kind, value]) => sum + (kind === 'Single' ? 1 : value.certs.length), 0);
  check(count <= MAX_TRUSTEES, `the election has more than ${MAX_TRUSTEES} trustees`, 'TOO_LARGE');
  const holders = [];
  for (const [kind, value] of trustees) {
    holders.push(await (kind === 'Single' ? checkSingle(value) : checkGroup(value)));
  }
  const key = sumOf(holders.map(({ part }) => part));
  check(key.equals(election.key), 'the key of the election is not that of its trustees', 'ELECTION_KEY');
  return holders;
}
