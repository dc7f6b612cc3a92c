// Verifies a proof file, following the steps under "Proof file" in docs/reference/formats.md.
import { checkAnchor, historyIn, keepsAllOf, splitAnchor } from './anchors.js';
import { ByteReader, HASH_SIZE, U16, U32, ZERO_HASH, join, sha256, tag, toHex } from './bytes.js';
import { checkClaims, checkIncluded } from './claims.js';
import { isSameBytes } from './der.js';
import { LedgerError, check, checkProven } from './errors.js';
import { checkCertificate, checkRecovery, isRecovery, readHeader } from './finality.js';
import {
  checkpointIn,
  checkpointOf,
  configHash,
  readCheckpoint,
  readConfig,
  trustAnchor,
  writeCheckpoint,
} from './genesis.js';
import { instantText } from './values.js';
import { readPem } from './x509.js';

/** @import { Anchor } from './anchors.js' */
/** @import { Client } from './client.js' */
/** @import { Claims } from './claims.js' */
/** @import { Header, Recovery } from './finality.js' */
/** @import { Checkpoint, Config, Genesis, TrustFile } from './genesis.js' */

/**
 * A verifier's trust settings, in addition to the genesis.
 * @typedef {object} Trust
 * @property {TrustFile} [trust] a member's trust file. A proof from before its checkpoint's epoch is verified from the genesis
 * @property {Uint8Array} [checkpoint] trusted in place of the genesis; without `trust`, no key of an earlier epoch counts then
 * @property {boolean} [acceptOneSigner] accepts a proof that rests on the single validator of the genesis, who can sign any
 *   history, even after the ledger has gained other validators
 * @property {readonly string[]} [acceptRecoveries] ids of the recoveries to follow, as the present governors confirm them
 * @property {string} [authorities] the root certificates of the time-stamping authorities to trust, in PEM
 * @property {boolean} [requireContinuity] true rejects a proof that is not linked to the checkpoint's block, and renews after each
 *   proof. By default, only the proofs that one client fetches must continue one another; false disables that too
 * @property {number} [trustingPeriodMs] in place of that of the checkpoint or the genesis
 * @property {(checkpoint: Uint8Array) => void} [renew] gets the checkpoint of a valid proof once half of the trusting period is over,
 *   unless `checkpoint` was replaced while the proof was verified
 * @property {() => number} [now] a clock in Unix milliseconds, by which a trusting period or an authority's certificate ends
 */

/**
 * @typedef {object} ProvenBlock
 * @property {string} height of the block that the claims are about
 * @property {string} hash of that block
 * @property {string} time of that block
 * @property {string} historyRoot over the blocks before it
 * @property {{height: number, hash: string}} attested the block that the validators signed: that one, or a descendant
 * @property {string[]} signers the names of the validators that signed for it, or for a later block
 * @property {string} [soleSigner] present if one validator has signed alone; show it to the user
 * @property {boolean} isLinked whether its chain is shown to contain the trusted checkpoint's block. Otherwise it may be on
 *   another branch, and does not show that anything is unchanged
 * @property {number} validators how many validators their epoch has
 * @property {Recovery[]} recoveries those that the proof depends on; show them to the user
 * @property {Uint8Array} checkpoint the newest that is now trusted; keep it for the next proof
 * @property {Uint8Array} file the proof itself, with its anchor if it has one
 * @property {Anchor} [anchor] the external witnesses' attestation of the block, if the file has an anchor
 */

/** @typedef {ProvenBlock & Claims} Proof what a verified proof shows */

/**
 * The verification state.
 * @typedef {object} Epoch
 * @property {Config} config
 * @property {number} startsAfter the height of the last block of the epoch before; 0 for the trusted epoch
 */

const PROOF_VERSION = 1;
const MAX_EPOCH_CHANGES = 4_096;
const MAX_CLOCK_DRIFT_MS = 600_000;

/**
 * Checks that a block does not conflict with the trusted block at the same height.
 * @param {Checkpoint} trusted
 * @param {number} height
 * @param {string} hash
 */
function checkAgainstTrusted(trusted, height, hash) {
  const agrees = height !== trusted.height || trusted.block === ZERO_HASH || trusted.block === hash;
  checkProven(agrees, `block ${height} contradicts the checkpoint`);
}

/**
 * Checks that a header belongs to this ledger and the given epoch.
 * @param {Header} header
 * @param {Epoch} epoch
 * @param {Checkpoint} trusted
 */
async function checkBelongs(header, epoch, trusted) {
  checkProven(header.chainId === trusted.chainId, 'the proof belongs to another ledger');
  const isInEpoch = header.configHash === (await configHash(epoch.config)) && header.height > epoch.startsAfter;
  checkProven(isInEpoch, `block ${header.height} does not follow from what is trusted, epoch ${trusted.config.epoch}`);
  checkAgainstTrusted(trusted, header.height, header.hash);
}

/**
 * Follows epoch changes from the trusted epoch. The last block of each epoch commits to the next configuration.
 * @param {ByteReader} input
 * @param {Checkpoint} trusted
 * @returns {Promise<{epoch: Epoch, recoveries: Recovery[]}>} the last epoch, and the recoveries on the way
 */
async function followEpochs(input, trusted) {
  let epoch = { config: trusted.config, startsAfter: 0 };
  const recoveries = [];
  const count = input.uint(U16, MAX_EPOCH_CHANGES);
  for (let step = 0; step < count; step++) {
    const last = await readHeader(input.bytes(U16));
    const certificate = input.bytes(U32);
    const next = readConfig(input);
    const isBeforeTrusted = epoch.startsAfter === 0 && next.epoch > 0 && next.epoch <= trusted.config.epoch;
    if (isBeforeTrusted) {
      continue;
    }
    await checkBelongs(last, epoch, trusted);
    checkProven(
      last.height >= trusted.height,
      `the end of an epoch with block ${last.height} contradicts the checkpoint`,
    );
    if (isRecovery(last)) {
      checkAgainstTrusted(trusted, last.height - 1, last.parent);
      recoveries.push(await checkRecovery(last, certificate, epoch.config, next));
    } else {
      await checkCertificate(last, certificate, epoch.config);
    }
    const namesNext = last.nextConfigHash === (await configHash(next)) && next.epoch === epoch.config.epoch + 1;
    checkProven(namesNext, 'a block does not name the next validators');
    epoch = { config: next, startsAfter: last.height };
  }
  return { epoch, recoveries };
}

/**
 * Reads an earlier block's header and checks that it is an ancestor of a final block.
 * @param {ByteReader} input
 * @param {Header} attested
 * @param {Checkpoint} trusted
 */
async function checkAncestor(input, attested, trusted) {
  const ancestor = await readHeader(input.bytes(U16));
  const place = { index: ancestor.height, size: attested.height, root: attested.historyRoot };
  await checkIncluded(input, ancestor.hash, place);
  checkAgainstTrusted(trusted, ancestor.height, ancestor.hash);
  return ancestor;
}

/**
 * Checks a proof file's checksum, magic bytes and version.
 * @param {Uint8Array} file
 * @returns {Promise<ByteReader>} for the fields between them
 */
async function openProof(file) {
  const content = file.subarray(0, -HASH_SIZE);
  const checksum = toHex(file.subarray(-HASH_SIZE));
  checkProven((await sha256(content)) === checksum, 'the file is corrupt');
  const input = new ByteReader(content);
  input.expect('mark of a proof', tag('proof'));
  input.expect('version of a proof', PROOF_VERSION);
  return input;
}

/**
 * Expiry depends only on the trusted checkpoint and the clock, because the signers control a proof's timestamps.
 * @param {Checkpoint} trusted
 * @param {number} now
 */
function checkNotExpired({ height, trust }, now) {
  const end = trust ? trust.since + trust.periodMs : Infinity;
  if (now >= end) {
    const message =
      `the trusted ${height === 0 ? 'genesis' : `checkpoint at block ${height}`} expired at ${instantText(end)}, ` +
      'and its validators may have unbonded; take a recent checkpoint from your own node or a member that you trust';
    throw new LedgerError('TRUST_EXPIRED', message);
  }
}

/**
 * The trusting period of a proof's resulting checkpoint. It starts at the block time or now, whichever is earlier.
 * @param {Checkpoint} trusted
 * @param {Header} attested
 * @param {number} now
 */
function renewedTrust({ trust }, { height, timestamp }, now) {
  checkProven(!trust || timestamp <= now + MAX_CLOCK_DRIFT_MS, `block ${height} is dated ahead of this clock`);
  return trust && { since: Math.min(timestamp, Math.floor(now)), periodMs: trust.periodMs };
}

/**
 * @param {Checkpoint} trusted
 * @param {Uint8Array} file
 * @param {{now: number, requireContinuity?: boolean}} options
 * @returns {Promise<Proof>}
 */
async function checkProof(trusted, file, { now, requireContinuity }) {
  const input = await openProof(file);
  const { epoch, recoveries } = await followEpochs(input, trusted);
  const { config } = epoch;

  const attested = await readHeader(input.bytes(U16));
  await checkBelongs(attested, epoch, trusted);
  const signers = await checkCertificate(attested, input.bytes(U32), config);

  const subject = input.flag() ? await checkAncestor(input, attested, trusted) : attested;
  const claims = await checkClaims(input, subject, attested);
  checkProven(input.isAtEnd, 'trailing bytes after the proof');
  claims.links.forEach(({ height, hash }) => checkAgainstTrusted(trusted, height, hash));
  const isLinked = [attested, subject, ...claims.links].some(({ hash }) => hash === trusted.block);
  checkProven(!requireContinuity || isLinked || trusted.height === 0, `it has no link to block ${trusted.height}`);

  const trust = renewedTrust(trusted, attested, now);
  const reached = { chainId: trusted.chainId, height: attested.height, block: attested.hash, config, trust };
  return {
    height: String(subject.height),
    hash: subject.hash,
    time: instantText(subject.timestamp),
    historyRoot: subject.historyRoot,
    attested: { height: attested.height, hash: attested.hash },
    signers,
    ...(signers.length === 1 && { soleSigner: signers[0] }),
    isLinked,
    validators: config.validators.length,
    recoveries,
    checkpoint: writeCheckpoint(reached.height > trusted.height ? reached : trusted),
    ...claims,
    file,
  };
}

/**
 * @param {Checkpoint} trusted
 * @param {Uint8Array} file
 * @param {Parameters<typeof checkAnchor>[2]} witnesses
 * @param {boolean} [requireContinuity]
 * @returns {Promise<Proof>}
 */
async function checkWithAnchor(trusted, file, witnesses, requireContinuity) {
  const parts = splitAnchor(file);
  const proof = await checkProof(trusted, parts.proof, { now: witnesses.now, requireContinuity });
  if (parts.anchor === null) {
    return proof;
  }
  const block = { chainId: trusted.chainId, height: Number(proof.height), hash: proof.hash };
  return { ...proof, file, anchor: await checkAnchor(parts.anchor, block, witnesses) };
}

/**
 * @param {Uint8Array} [first] absent for the genesis
 * @param {Uint8Array} [second]
 */
function isSameCheckpoint(first, second) {
  return first && second ? isSameBytes(first, second) : first === second;
}

/** @param {Error} cause */
function badProof(cause) {
  return Promise.reject(new LedgerError('BAD_PROOF', cause.message, { cause }));
}

/**
 * Returns what a proof claims about its epochs, without verifying it.
 * @param {Uint8Array} file without an anchor
 * @returns {Promise<{epochs: number[], attested: Header}>} `epochs` has the epoch that each step leads to
 */
export async function outlineOf(file) {
  const input = await openProof(file);
  const readStep = () => {
    input.bytes(U16); // header
    input.bytes(U32); // certificate
    return readConfig(input).epoch;
  };
  return { epochs: input.list(U16, readStep, MAX_EPOCH_CHANGES), attested: await readHeader(input.bytes(U16)) };
}

/**
 * Returns the attested block of a proof that reaches neither the trusted configuration nor a later one.
 * @param {Checkpoint} trusted
 * @param {Uint8Array} file
 * @returns {Promise<Header | undefined>}
 */
async function blockBeforeTrustedEpoch({ config }, file) {
  const { epochs, attested } = await outlineOf(splitAnchor(file).proof);
  const isBefore = config.epoch > 0 && epochs.every((epoch) => epoch <= config.epoch);
  return isBefore && attested.configHash !== (await configHash(config)) ? attested : undefined;
}

/**
 * @param {Checkpoint} start
 * @param {string} advice
 * @throws {LedgerError} ONE_SIGNER if the start is a genesis with a single validator
 */
function checkSeveralSigners({ block, config: { validators } }, advice) {
  if (block === ZERO_HASH && validators.length === 1) {
    const signer = validators[0].name;
    const message = `the proof rests on ${signer} alone, the only validator of the genesis, ${advice}`;
    throw new LedgerError('ONE_SIGNER', `${message}, or pass { acceptOneSigner: true }`, { signer });
  }
}

/**
 * @param {Checkpoint} start
 * @param {Uint8Array} file
 * @param {Trust & {time: number}} settings
 */
async function verifyFrom(start, file, { acceptRecoveries = [], authorities, requireContinuity, time }) {
  const witnesses = { authorities: authorities ? readPem(authorities) : [], now: time };
  checkNotExpired(start, time);
  const proof = await checkWithAnchor(start, file, witnesses, requireContinuity).catch(badProof);
  const recovery = proof.recoveries.find(({ id }) => !acceptRecoveries.includes(id));
  if (recovery) {
    const message =
      `the proof depends on recovery ${recovery.id} after block ${recovery.height}; ` +
      'accept it only if the present governors confirm its id';
    throw new LedgerError('RECOVERY_NOT_ACCEPTED', message, { recovery });
  }
  return proof;
}

/** @param {Config} config */
function describeValidators({ validators, powers }) {
  return JSON.stringify([validators, powers]);
}

/**
 * Verifies a proof from before the trusted epoch.
 * @param {{first: Checkpoint, trusted: Checkpoint, attested: Header}} blocks `first` is the anchor of the genesis
 * @param {Uint8Array} file
 * @param {Parameters<typeof verifyFrom>[2]} settings
 * @returns {Promise<Proof>}
 */
async function verifyFromGenesis({ first, trusted, attested }, file, settings) {
  checkAgainstTrusted(trusted, attested.height, attested.hash);
  const isKnown = attested.hash === trusted.block;
  // A known block needs no signer to be honest still, so the genesis need not be recent.
  const proof = await verifyFrom(isKnown ? { ...first, trust: undefined } : first, file, settings);
  if (!isKnown) {
    const { config } = readCheckpoint(proof.checkpoint);
    checkProven(
      attested.height < trusted.height && config.epoch < trusted.config.epoch,
      `block ${attested.height} does not lead to the trusted block ${trusted.height}; ` +
        'former validators have signed another history',
    );
    checkProven(!settings.requireContinuity, `it has no link to block ${trusted.height}`);
    if (!settings.acceptOneSigner && describeValidators(config) !== describeValidators(trusted.config)) {
      checkSeveralSigners(first, 'and the ledger has other validators now; request a new proof');
    }
  }
  return { ...proof, isLinked: isKnown, checkpoint: writeCheckpoint(trusted) };
}

/**
 * A proof of history is consistent with itself on any branch. Only a link ties it to what the verifier has seen.
 * @param {Proof} proof
 * @param {Checkpoint} trusted
 */
function checkLinkedHistory({ histories, isLinked }, { height }) {
  check(
    histories.length === 0 || isLinked || height === 0,
    `the proof does not show that the history is unchanged since the trusted block; request the history of height ${height}`,
    'NOT_LINKED',
  );
}

/**
 * Verifies a proof file across all validator and governor changes, including its anchor, if any. Needs no network.
 * @param {Genesis} genesis from `readGenesis`. With a trust file or a checkpoint, it may come from any source
 * @param {Uint8Array} file
 * @param {Trust} [trust]
 * @returns {Promise<Proof>}
 * @throws {LedgerError} BAD_PROOF; ONE_SIGNER, with the `signer`; NOT_LINKED; RECOVERY_NOT_ACCEPTED, with the `recovery`;
 *   TRUST_EXPIRED; UNSUPPORTED; WRONG_CHAIN or MALFORMED `trust`
 */
export async function verifyProof(genesis, file, trust = {}) {
  const { acceptRecoveries, acceptOneSigner, authorities, requireContinuity, trustingPeriodMs, renew } = trust;
  check(genesis.engine === 'bft', `this client checks proofs of the engine bft, not ${genesis.engine}`, 'UNSUPPORTED');
  const { now = Date.now } = trust;
  const settings = { acceptRecoveries, acceptOneSigner, authorities, requireContinuity, time: now() };
  const checkpoint = checkpointOf(trust);
  const trusted = trustAnchor(genesis, checkpoint, trustingPeriodMs);
  const hasTrustFile = trust.trust !== undefined;
  const attested = hasTrustFile && (await blockBeforeTrustedEpoch(trusted, file).catch(badProof));
  const first = trustAnchor(genesis, undefined, trustingPeriodMs);
  const proof = attested
    ? await verifyFromGenesis({ first, trusted, attested }, file, settings)
    : await verifyFrom(trusted, file, settings);
  checkLinkedHistory(proof, trusted);
  if (!acceptOneSigner && (hasTrustFile || !checkpoint)) {
    const advice = "which does not show whether the ledger has gained others; pass a member's trust file as { trust }";
    checkSeveralSigners(trusted, advice);
  }
  const isHalfOver = trusted.trust && settings.time >= trusted.trust.since + trusted.trust.periodMs / 2;
  if ((isHalfOver || requireContinuity) && isSameCheckpoint(checkpointOf(trust), checkpoint)) {
    // Not earlier, as renewal drops the epochs that attest older proof files.
    renew?.(proof.checkpoint);
  }
  return proof;
}

/**
 * Returns a fingerprint of the trust settings. Results proven under another fingerprint must be verified again.
 * @param {Trust} trust
 * @returns {string}
 */
export function basisOf(trust) {
  const checkpoint = checkpointOf(trust);
  return JSON.stringify([checkpoint && toHex(checkpoint), trust.acceptRecoveries ?? []]);
}

/**
 * Returns a client's trust settings, which are renewed with verified checkpoints.
 * @param {Trust} options
 * @returns {Trust}
 */
export function renewingTrust(options) {
  const { acceptRecoveries = [], acceptOneSigner, authorities, trustingPeriodMs, requireContinuity, now } = options;
  /** @type {Trust} */
  const trust = {
    trust: options.trust === undefined ? undefined : { checkpoint: toHex(checkpointIn(options.trust)) },
    checkpoint: checkpointOf(options),
    acceptRecoveries: [...acceptRecoveries],
    acceptOneSigner,
    authorities,
    trustingPeriodMs,
    requireContinuity,
    now,
    renew: (next) => {
      trust.checkpoint = next;
    },
  };
  return trust;
}

/**
 * The trust settings for a proof that the caller has just requested from its gateway; never for a third party's file.
 * Such a proof must reach the checkpoint's epoch. Without a checkpoint, the gateway selects the branch.
 * @param {Trust} trust
 * @returns {Trust}
 */
export function forFetchedProof(trust) {
  const { acceptRecoveries, authorities, trustingPeriodMs, requireContinuity, renew, now } = trust;
  return {
    get checkpoint() {
      return checkpointOf(trust);
    },
    acceptOneSigner: true,
    acceptRecoveries,
    authorities,
    trustingPeriodMs,
    requireContinuity,
    renew,
    now,
  };
}

/**
 * Adds to a proof of any age the earliest anchor that covers its block, or the renewals of its existing anchor.
 * @param {Client} client whose trust counts
 * @param {Uint8Array} file a proof
 * @param {{above?: number | string}} [options] `above` passes over the anchors of up to that size
 * @returns {Promise<Proof>} with the `anchor`, and the new `file`
 * @throws {LedgerError} NOT_ANCHORED_YET; ANCHOR_UNAVAILABLE if this node cannot give one; OTHER_ANCHOR if the ledger does not
 *   have the anchor of the file, which is then evidence; or as `verifyProof` does
 */
export async function addAnchor(client, file, { above = 0 } = {}) {
  const { proof, anchor: kept } = splitAnchor(file);
  const { height } = await client.verifyProof(proof);
  const keptSize = kept ? historyIn(kept).size : 0;
  const renewed = keptSize > Number(above) ? kept : null;
  const fetched = await client.bytes(`/v1/proofs/anchors/${height}?above=${renewed ? keptSize - 1 : Number(above)}`);
  const anchored = await client.verifyProof(join(proof, fetched));
  const { anchor } = splitAnchor(anchored.file);
  checkProven(anchor, 'the gateway has sent no anchor');
  check(!renewed || keepsAllOf(anchor, renewed), 'this ledger lacks the anchor that the file has', 'OTHER_ANCHOR');
  return anchored;
}

/**
 * Checks that a gateway's ledger still extends the history of an older anchor. Its validators attest the result.
 * @param {Client} client
 * @param {Anchor} anchor of a verified proof
 * @returns {Promise<{isExtended: boolean, proof: Proof}>} if it is not, keep both proofs as evidence
 * @throws {LedgerError} NOT_FINAL_YET if the ledger there is shorter than the anchor; or as `verifyProof` does
 */
export async function compareHistory(client, { size, root }) {
  const proof = await client.proveBlock(size);
  return { isExtended: proof.historyRoot === root, proof };
}
