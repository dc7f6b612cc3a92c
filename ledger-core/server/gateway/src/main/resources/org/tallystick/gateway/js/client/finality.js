// Checks that a block is final: by a certificate of the engine bft, or by a recovery that governors have signed.
// The formats are defined in docs/reference/formats.md and docs/reference/consensus-bft.md.
import { ByteReader, SIGNATURE_SIZE, U16, U32, U64, U8, join, sha256, tag, toHex, uint, utf8 } from './bytes.js';
import { checkProven } from './errors.js';
import { isSignedBy } from './keys.js';

/** @import { Config } from './genesis.js' */

/** @typedef {Awaited<ReturnType<typeof readHeader>>} Header */

/**
 * A recovery: the governors resumed the ledger with a new validator set, without the old validators' consent.
 * @typedef {object} Recovery
 * @property {string} id to be confirmed by the present governors
 * @property {string} height of the last block before it
 * @property {string[]} signers the names of the governors that signed it
 * @property {string[]} validators the names of the validators that it appointed
 */

const HEADER_VERSION = 1;
const RECOVERY_VERSION = 1;
const RECOVERY_ENGINE_FIELDS = 'recovery';

// A certificate is stored as the only item of a consensus engine envelope.
const ENVELOPE_VERSION = 1;
const NO_FLAGS = 0;
const CERTIFICATE_ITEM = 3;
const FINALIZE_VOTE = 3;

/**
 * Decodes a block header and adds its `hash`.
 * @param {Uint8Array} bytes
 */
export async function readHeader(bytes) {
  const hash = await sha256(tag('block'), bytes);
  return ByteReader.whole(bytes, (input) => {
    input.expect('version of a header', uint(U16, HEADER_VERSION));
    return {
      hash,
      chainId: input.hash(),
      height: input.uint(U64),
      parent: input.hash(),
      timestamp: input.uint(U64),
      proposer: input.key(),
      transactionCount: input.uint(U32),
      transactionRoot: input.hash(),
      receiptRoot: input.hash(),
      stateRoot: input.hash(),
      historyRoot: input.hash(),
      configHash: input.hash(),
      nextConfigHash: input.hash(),
      engineFields: toHex(input.bytes(U16)),
    };
  });
}

/**
 * The validator set limits ensure that three times any sum of voting powers is a safe integer.
 * @param {number[]} powers
 */
function sumOf(powers) {
  return powers.reduce((sum, power) => sum + power, 0);
}

/**
 * @param {Uint8Array} bitmap with the least significant bit of each byte first
 * @param {number} index
 */
function hasBit(bitmap, index) {
  return (bitmap[Math.floor(index / 8)] & (1 << (index % 8))) !== 0;
}

/**
 * Reads a certificate of finalize votes for a block.
 * @param {ByteReader} input
 * @param {Header} header
 * @param {Config} config
 */
function readCertificate(input, header, { epoch, validators, powers }) {
  input.expect('version of a certificate', ENVELOPE_VERSION);
  input.expect('flags of a certificate', NO_FLAGS);
  input.expect('chain id of a certificate', header.chainId);
  input.expect('epoch of a certificate', uint(U64, epoch));
  input.expect('number of items in a certificate', 1);
  input.expect('kind of item in a certificate', CERTIFICATE_ITEM);
  input.expect('kind of votes in a certificate', FINALIZE_VOTE);
  const view = input.bigUint(U64);
  const height = input.uint(U64);
  const block = input.hash();
  checkProven(height === header.height && block === header.hash, 'the certificate belongs to another block');
  const signers = input.raw(Math.ceil(validators.length / 8));
  for (let unused = validators.length; unused < 8 * signers.length; unused++) {
    checkProven(!hasBit(signers, unused), 'the certificate names a signer that is not a validator');
  }
  const votes = validators
    .filter((_, index) => hasBit(signers, index))
    .map((validator) => ({ validator, signature: input.bytes(U16) }));
  return { view, votes, power: sumOf(powers.filter((_, index) => hasBit(signers, index))) };
}

/**
 * Checks that validators with more than two thirds of the voting power have voted to finalize a block.
 * @param {Header} header
 * @param {Uint8Array} certificate
 * @param {Config} config of the block's epoch
 * @returns {Promise<string[]>} the names of the validators that signed
 */
export async function checkCertificate(header, certificate, config) {
  const { view, votes, power } = ByteReader.whole(certificate, (input) => readCertificate(input, header, config));
  const epoch = uint(U64, config.epoch);
  checkProven(header.engineFields === epoch, 'the block belongs to another epoch');
  checkProven(3 * power > 2 * sumOf(config.powers), 'too few validators signed the block');
  const subject = [FINALIZE_VOTE, epoch, uint(U64, view), uint(U64, header.height), header.hash];
  for (const { validator, signature } of votes) {
    const isRight = await isSignedBy(validator.key, signature, [tag('cons1'), header.chainId, subject]);
    checkProven(isRight, `the signature of ${validator.name} is wrong`);
  }
  return votes.map(({ validator }) => validator.name);
}

/**
 * Whether a block is a recovery block, which needs `checkRecovery` instead of `checkCertificate`.
 * @param {Header} header
 */
export function isRecovery(header) {
  return header.engineFields === toHex(utf8(RECOVERY_ENGINE_FIELDS));
}

/**
 * Checks that enough governors have signed a recovery.
 * @param {Header} header of the recovery block
 * @param {Uint8Array} certificate
 * @param {Config} config of the epoch that the recovery ends, whose governors count
 * @param {Config} next the configuration that the recovery appoints
 * @returns {Promise<Recovery>}
 */
export async function checkRecovery(header, certificate, { governors, recoveryThreshold = Infinity }, next) {
  const lastHeight = header.height - 1;
  const statement = join(
    RECOVERY_VERSION,
    uint(U64, lastHeight),
    header.parent,
    uint(U64, header.timestamp),
    next.bytes,
  );
  const signatures = ByteReader.whole(certificate, (input) => {
    input.expect('statement of a recovery', statement);
    return new Map(input.list(U8, () => [input.key(), input.raw(SIGNATURE_SIZE)]));
  });
  const signers = governors.filter(({ key }) => signatures.has(key));
  checkProven(signers.length === signatures.size, 'a key that is not a recovery key of its epoch signed the recovery');
  checkProven(signers.length >= recoveryThreshold, 'too few governors signed the recovery');
  const message = join(tag('recov'), header.chainId, statement);
  for (const [key, signature] of signatures) {
    checkProven(await isSignedBy(key, signature, message), 'a signature of the recovery is wrong');
  }
  return {
    id: await sha256(message),
    height: String(lastHeight),
    signers: signers.map(({ name }) => name),
    validators: next.validators.map(({ name }) => name),
  };
}
