// Writes blocks, certificates and proof files by docs/reference/formats.md, with Node's own cryptography and none of the
// client's code. A test holds every key, so it can forge what a real node never would.
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { VECTORS } from './vectors.mjs';

/** @typedef {ReturnType<typeof newMember>} Member a validator or governor */
/** @typedef {ReturnType<typeof newEpoch>} Epoch */
/** @typedef {ReturnType<typeof newBlock>} Block */

const ZERO_HASH = Buffer.alloc(32);
const PARAMETERS = Buffer.from(VECTORS.parameters, 'hex');
const RECOVERY_THRESHOLD = 2;
const FINALIZE = 3;
const VIEW = 12;

/** @param {(Buffer | Buffer[])[]} parts */
const concat = (...parts) => Buffer.concat(parts.flat());

/** @param {number} size in bytes */
const integer = (size) => (/** @type {number} */ value) =>
  Buffer.from(value.toString(16).padStart(2 * size, '0'), 'hex');
const [u8, u16, u32, u64] = [1, 2, 4, 8].map(integer);

/** @param {Buffer} bytes */
const bytes16 = (bytes) => concat(u16(bytes.length), bytes);

/** @param {Buffer} bytes */
const bytes32 = (bytes) => concat(u32(bytes.length), bytes);

/** @param {string} value */
const text = (value) => bytes16(Buffer.from(value));

/** @param {string} purpose */
const tag = (purpose) => Buffer.from(`tallystick/${purpose}`.padEnd(16));

/** @param {Buffer[]} parts */
const sha256 = (...parts) => createHash('sha256').update(concat(parts)).digest();

/** @param {string} name */
export function newMember(name) {
  const { publicKey, privateKey } = generateKeyPairSync('ed25519');
  const key = concat(u8(1), publicKey.export({ type: 'spki', format: 'der' }).subarray(-32));
  return { name, key, sign: (/** @type {Buffer} */ message) => sign(null, message, privateKey) };
}

export const GOVERNORS = ['North', 'South', 'West'].map(newMember);

const GOVERNANCE = concat(
  [u8(1), u8(GOVERNORS.length)],
  GOVERNORS.map(({ name, key }) => concat(text(name), sha256(key), key)),
  [u8(1), u8(RECOVERY_THRESHOLD), u64(0)],
);

/**
 * An epoch whose validators have new keys.
 * @param {number} number
 * @param {string[]} names
 */
export function newEpoch(number, names) {
  const validators = names.map(newMember);
  const entries = validators.map(({ name, key }) => concat(text(name), key, newMember('node').key));
  const validatorSet = concat(u8(1), u64(number), u16(validators.length), entries);
  const config = concat(validatorSet, PARAMETERS, u8(1), GOVERNANCE);
  return { number, validators, validatorSet, config, hash: sha256(tag('conf'), config) };
}

export const FIRST_EPOCH = newEpoch(0, ['Assen', 'Breda', 'Delft', 'Ede']);

const CLOSED_NETWORK_WITHOUT_NODES = concat(u8(0), u32(0));
const NO_CONTRACTS_OR_ACCOUNTS = concat(u32(0), u32(0));

export const GENESIS = concat(
  [u16(2), text('example'), u64(0), text('bft')],
  [FIRST_EPOCH.validatorSet, CLOSED_NETWORK_WITHOUT_NODES, PARAMETERS, NO_CONTRACTS_OR_ACCOUNTS, GOVERNANCE],
);

export const CHAIN_ID = sha256(tag('chain'), GENESIS);

/**
 * The root of a list, and the path to it from one entry (RFC 6962).
 * @param {Buffer[]} entries
 * @param {number} index
 * @returns {{root: Buffer, path: Buffer[]}}
 */
export function merkleTree(entries, index) {
  if (entries.length === 1) {
    return { root: sha256(u8(0), entries[0]), path: [] };
  }
  const split = 2 ** Math.floor(Math.log2(entries.length - 1));
  const left = merkleTree(entries.slice(0, split), index);
  const right = merkleTree(entries.slice(split), index - split);
  const path = index < split ? [...left.path, right.root] : [...right.path, left.root];
  return { root: sha256(u8(1), left.root, right.root), path };
}

/**
 * @typedef {object} BlockContent
 * @property {Epoch} [next] the epoch after the block
 * @property {Buffer} [engineFields]
 * @property {number} [transactionCount]
 * @property {Buffer} [transactionRoot]
 * @property {Buffer} [receiptRoot]
 * @property {Buffer} [stateRoot]
 * @property {Buffer} [historyRoot]
 */

/**
 * @param {Epoch} epoch
 * @param {number} height also its timestamp
 * @param {BlockContent} [content]
 */
export function newBlock(epoch, height, content = {}) {
  const { next = epoch, engineFields = u64(epoch.number), transactionCount = 0 } = content;
  const roots = [content.transactionRoot, content.receiptRoot, content.stateRoot, content.historyRoot];
  const parent = sha256(u64(height - 1));
  const header = concat(
    [u16(1), CHAIN_ID, u64(height), parent, u64(height), epoch.validators[0].key, u32(transactionCount)],
    roots.map((root) => root ?? ZERO_HASH),
    [epoch.hash, next.hash, bytes16(engineFields)],
  );
  return { epoch, next, height, parent, header, hash: sha256(tag('block'), header) };
}

/**
 * A certificate of the engine bft, for at most eight validators.
 * @param {Block} block
 * @param {(Member | null)[]} [signers] who signs in the place of each validator; null for an absent vote
 * @param {number} [kind] of the votes
 */
export function certificate(block, signers = block.epoch.validators, kind = FINALIZE) {
  const epoch = u64(block.epoch.number);
  const place = concat(u64(VIEW), u64(block.height), block.hash);
  const message = concat(tag('cons1'), CHAIN_ID, u8(kind), epoch, place);
  const bitmap = signers.reduce((bits, signer, index) => (signer ? bits | (1 << index) : bits), 0);
  const signatures = signers.flatMap((signer) => (signer ? [bytes16(signer.sign(message))] : []));
  const envelopeWithOneCertificate = concat(u8(1), u8(0), CHAIN_ID, epoch, u8(1), u8(3));
  return concat(envelopeWithOneCertificate, u8(kind), place, u8(bitmap), signatures);
}

/**
 * The step from an epoch to the next.
 * @param {Block} last the last block of the epoch
 * @param {{proof?: Buffer, next?: Epoch}} [forgery]
 */
export function step(last, { proof = certificate(last), next = last.next } = {}) {
  return concat(bytes16(last.header), bytes32(proof), next.config);
}

/**
 * The step by which governors end the first epoch.
 * @param {number} height of the recovery block
 * @param {Epoch} next
 * @param {Member[]} signers
 */
export function recoveryStep(height, next, signers) {
  const block = newBlock(FIRST_EPOCH, height, { next, engineFields: Buffer.from('recovery') });
  const statement = concat(u8(1), u64(height - 1), block.parent, u64(height), next.config);
  const message = concat(tag('recov'), CHAIN_ID, statement);
  const signatures = signers.map((signer) => concat(signer.key, signer.sign(message)));
  const proof = concat(statement, u8(signers.length), signatures);
  return { id: sha256(message).toString('hex'), bytes: step(block, { proof }) };
}

/** @param {Buffer[]} path */
const encodePath = (path) => concat(u8(path.length), path);

/**
 * @param {number} index
 * @param {Buffer} transaction
 * @param {Buffer[]} path
 */
export function transactionClaim(index, transaction, path) {
  return concat(u8(1), u32(index), bytes32(transaction), encodePath(path));
}

/**
 * @param {Buffer} receipt
 * @param {Buffer[]} path
 */
export function receiptClaim(receipt, path) {
  return concat(u8(2), bytes32(receipt), encodePath(path));
}

/**
 * @param {Block} block
 * @param {Buffer[]} path
 */
export function linkClaim(block, path) {
  return concat(u8(5), u64(block.height), block.hash, encodePath(path));
}

/**
 * @param {string} key
 * @param {string | null} value
 * @param {string} keyProof in hexadecimal
 * @param {string} [space]
 */
export function valueClaim(key, value, keyProof, space = 'token') {
  const optionalValue = value === null ? u8(0) : concat(u8(1), bytes32(Buffer.from(value)));
  return concat(u8(3), text(space), text(key), optionalValue, Buffer.from(keyProof, 'hex'));
}

/**
 * @typedef {object} ProofParts
 * @property {Buffer[]} [steps]
 * @property {Buffer} [proof] the certificate of the attested block
 * @property {{block: Block, path: Buffer[]}} [ancestor]
 * @property {Buffer[]} [claims]
 */

/**
 * A proof file without its checksum.
 * @param {Block} attested
 * @param {ProofParts} [parts]
 */
export function proofContent(attested, { steps = [], proof = certificate(attested), ancestor, claims = [] } = {}) {
  return concat(
    [tag('proof'), u8(1), u16(steps.length), ...steps],
    [bytes16(attested.header), bytes32(proof)],
    ancestor ? [u8(1), bytes16(ancestor.block.header), encodePath(ancestor.path)] : u8(0),
    [u16(claims.length), ...claims],
  );
}

/** @param {Buffer} content */
export function withChecksum(content) {
  return concat(content, sha256(content));
}
