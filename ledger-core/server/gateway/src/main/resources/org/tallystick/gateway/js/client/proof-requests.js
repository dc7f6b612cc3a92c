// Fetches proofs from a gateway, and keeps a client on one branch of the ledger.
import { toHex } from './bytes.js';
import { queryString } from './connection.js';
import { checkProven } from './errors.js';
import { checkpointOf, trustAnchor } from './genesis.js';
import { basisOf, forFetchedProof, outlineOf, verifyProof } from './proofs.js';

/** @import { Client } from './client.js' */
/** @import { LedgerError } from './errors.js' */
/** @import { Proof, Trust } from './proofs.js' */

/**
 * The highest block of the proofs fetched so far. It is separate from the checkpoint, whose renewal would invalidate
 * proven schemas and saved files.
 * @typedef {object} Branch
 * @property {{height: number, hash: string}} [highest]
 * @property {string} [start] the hash of the checkpoint's block from which `highest` descends
 * @property {number} [verifiedHeight] of any fetched proof, also one that need not continue `highest`
 */

/** @type {WeakMap<Client, {branch: Branch, basis: string}>} */
const branches = new WeakMap();

/** @type {WeakMap<Client, Promise<Proof>>} the last proof that each client has queued */
const queuedProofs = new WeakMap();

/** @param {Client} client */
function anchorOf({ genesis, trust }) {
  return trustAnchor(genesis, checkpointOf(trust));
}

/**
 * Makes a client follow a branch. An empty one starts at the client's checkpoint.
 * @param {Client} client
 * @param {Branch} branch
 */
export function followBranch(client, branch) {
  const { height, block } = anchorOf(client);
  if (!branch.highest && height > 0) {
    branch.highest = { height, hash: block };
    branch.start = block;
  }
  branches.set(client, { branch, basis: basisOf(client.trust) });
  return branch;
}

/**
 * Returns the branch that a client's next proof must continue; a new one once its user has changed what it trusts.
 * @param {Client} client
 */
function branchOf(client) {
  const followed = branches.get(client);
  return followed?.basis === basisOf(client.trust) ? followed.branch : followBranch(client, {});
}

/**
 * Returns the height of the highest block that a client has verified or was given.
 * @param {Client} client
 */
export function verifiedHeight(client) {
  return Math.max(anchorOf(client).height, branchOf(client).verifiedHeight ?? 0);
}

/**
 * Renews a client's checkpoint, and keeps its highest block, since a gateway can cause a renewal.
 * @param {Client} client
 * @param {Uint8Array} checkpoint
 */
function renewOnBranch(client, checkpoint) {
  const branch = branchOf(client);
  client.trust.renew?.(checkpoint);
  branches.set(client, { branch, basis: basisOf(client.trust) });
}

/**
 * If a proof starts after the trusted epoch, renews the client's checkpoint with epoch proofs up to the proof's end.
 * @param {Client} client
 * @param {Uint8Array} file
 */
async function closeGap(client, file) {
  const trustedEpoch = () => anchorOf(client).config.epoch;
  const { epochs } = await outlineOf(file).catch(() => ({ epochs: [] })); // `verifyProof` reports why
  const first = (epochs[0] ?? 1) - 1;
  const target = first > trustedEpoch() ? first + epochs.length : 0;
  for (let epoch = trustedEpoch(); epoch < target; epoch = trustedEpoch()) {
    const basis = basisOf(client.trust);
    const proof = await attemptProof(client, 'epochs', {});
    if (!proof) {
      return;
    }
    if (basis === basisOf(client.trust)) {
      renewOnBranch(client, proof.checkpoint);
    }
    checkProven(epoch !== trustedEpoch(), `the gateway proves no epoch after ${epoch}`);
  }
}

/**
 * Downloads a proof with a link to the client's highest block, or with `requireContinuity` to its checkpoint.
 * @param {Client} client
 * @param {string} path below `/v1/proofs`
 * @param {Parameters<typeof queryString>[0]} parameters
 * @param {boolean} followsBranch
 */
function download(client, path, parameters, followsBranch) {
  const { config, height } = anchorOf(client);
  const link = followsBranch ? branchOf(client).highest?.height : client.trust.requireContinuity && height;
  const query = queryString({ ...parameters, since: config.epoch || undefined, link: link || undefined });
  return client.bytes(`/v1/proofs/${path}${query === '?' ? '' : query}`);
}

/**
 * Makes a verified proof's attested block the client's highest.
 * @param {Client} client
 * @param {Proof} proof
 * @param {number} [requestedLink]
 * @returns {boolean} false if a concurrent proof has advanced the client to a block that this one does not show
 */
function extendBranch(client, proof, requestedLink) {
  const known = branchOf(client).highest;
  if (known) {
    const shown = [proof.attested, proof, ...proof.links].find(({ height }) => Number(height) === known.height);
    if (!shown) {
      checkProven(known.height !== requestedLink, `the proof has no link to block ${known.height}`);
      return false;
    }
    checkProven(shown.hash === known.hash, `block ${known.height} is on another branch than in an earlier proof`);
  }
  branchOf(client).highest = { ...proof.attested };
  return true;
}

/**
 * Fetches and verifies a proof. Uses the trust settings at arrival time, because a gateway could delay a proof until
 * its signers are no longer trusted.
 * @param {Client} client
 * @param {string} path below `/v1/proofs`
 * @param {Parameters<typeof queryString>[0]} parameters
 * @param {boolean} [needsLink] by default all but epoch proofs, which may end below the highest block
 * @returns {Promise<Proof | undefined>} undefined if the request is outdated, and must be repeated
 */
async function attemptProof(client, path, parameters, needsLink = path !== 'epochs') {
  const followsBranch = client.trust.requireContinuity === undefined && needsLink;
  const basis = basisOf(client.trust);
  const requestedLink = branchOf(client).highest?.height;
  const file = await download(client, path, parameters, followsBranch);
  if (path !== 'epochs') {
    await closeGap(client, file);
  }
  if (basis !== basisOf(client.trust)) {
    return undefined;
  }
  /** @type {Uint8Array[]} applied only once the proof is known to be on the branch */
  const renewals = [];
  const trust = forFetchedProof(client.trust);
  trust.renew = (next) => renewals.push(next);
  const proof = await verifyProof(client.genesis, file, trust);
  if (basis !== basisOf(client.trust) || (followsBranch && !extendBranch(client, proof, requestedLink))) {
    return undefined;
  }
  const branch = branchOf(client);
  const isLinked = proof.isLinked || (followsBranch && branch.start === anchorOf(client).block);
  branch.verifiedHeight = Math.max(verifiedHeight(client), proof.attested.height);
  renewals.forEach((next) => renewOnBranch(client, next));
  return { ...proof, isLinked };
}

/**
 * Fetches and verifies a proof. Requests that would outdate one another are queued.
 * @param {Client} client
 * @param {string} path below `/v1/proofs`
 * @param {Parameters<typeof queryString>[0]} parameters
 * @param {boolean} [needsLink] as `attemptProof` takes it
 * @returns {Promise<Proof>}
 */
export async function fetchProof(client, path, parameters, needsLink) {
  const concurrent = !client.trust.requireContinuity && (await attemptProof(client, path, parameters, needsLink));
  if (concurrent) {
    return concurrent;
  }
  /** @returns {Promise<Proof>} */
  const repeat = async () => (await attemptProof(client, path, parameters, needsLink)) ?? repeat();
  const queued = queuedProofs.get(client)?.then(repeat, repeat) ?? repeat();
  queuedProofs.set(client, queued);
  return queued;
}

/**
 * Returns the trust settings for saved files. A genesis with one validator is completed with the gateway's latest block.
 * @param {Client} client
 * @returns {Promise<Trust>}
 */
export async function currentTrust(client) {
  const { genesis, trust } = client;
  const settings = { ...trust, requireContinuity: false, renew: undefined };
  if (!checkpointOf(trust) && genesis.config.validators.length === 1) {
    const { checkpoint } = await fetchProof(client, 'epochs', {}, true);
    return { ...settings, trust: { checkpoint: toHex(checkpoint) } };
  }
  // A saved file cannot have a link to a later checkpoint, and so must not move one that requires it.
  return trust.requireContinuity ? settings : trust;
}

/**
 * Verifies a file. One that rests on the founder alone counts if the client's branch has its attested block.
 * @param {Client} client
 * @param {Uint8Array} file
 * @param {Trust} trust
 * @returns {Promise<Proof & {isConfirmed?: boolean}>}
 */
async function verifyOrConfirm(client, file, trust) {
  try {
    return await verifyProof(client.genesis, file, trust);
  } catch (error) {
    if (/** @type {LedgerError} */ (error).reason !== 'ONE_SIGNER') {
      throw error;
    }
    const proof = await verifyProof(client.genesis, file, { ...trust, acceptOneSigner: true, renew: undefined });
    const minHeight = verifiedHeight(client);
    const block = await client.proveBlock(proof.attested.height).catch(() => undefined);
    if (block?.hash !== proof.attested.hash || block.attested.height < minHeight) {
      throw error;
    }
    return { ...proof, isConfirmed: true };
  }
}

/**
 * Verifies a saved file. A checkpoint from the time of a sole founder is not enough if the gateway proves that other
 * validators have joined since.
 * @param {Client} client
 * @param {Uint8Array} file
 * @returns {Promise<Proof & {isConfirmed?: boolean}>}
 */
export async function verifySavedProof(client, file) {
  const { height, config } = anchorOf(client);
  const trust = await currentTrust(client);
  const proof = await verifyOrConfirm(client, file, trust);
  const trustsFounder = height > 0 && config.epoch === 0 && config.validators.length === 1;
  // A proof of history is linked to the checkpoint, and can have no link to the latest block.
  if (trustsFounder && !trust.acceptOneSigner && proof.histories.length === 0) {
    // A gateway on another branch than the checkpoint has no say.
    const latest = await fetchProof(client, 'epochs', {}, true).catch(() => undefined);
    if (latest && latest.validators > 1) {
      const grown = { ...trust, trust: { checkpoint: toHex(latest.checkpoint) }, renew: undefined };
      return { ...proof, isConfirmed: (await verifyOrConfirm(client, file, grown)).isConfirmed };
    }
  }
  return proof;
}
