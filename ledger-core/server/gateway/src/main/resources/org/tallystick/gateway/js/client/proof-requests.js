// Fetches proofs from a gateway, and keeps a client on one branch of the ledger.
import { U16, U32 } from './bytes.js';
import { queryString } from './connection.js';
import { checkProven } from './errors.js';
import { readConfig, trustAnchor } from './genesis.js';
import { basisOf, openProof, verifyProof } from './proofs.js';

/** @import { Client } from './client.js' */
/** @import { Proof, Trust } from './proofs.js' */

/**
 * The highest block of the proofs fetched so far. It is separate from the checkpoint, whose renewal would invalidate
 * proven schemas and saved files.
 * @typedef {{highest?: {height: number, hash: string}}} Branch
 */

/** @type {WeakMap<Client, {branch: Branch, basis: string}>} */
const branches = new WeakMap();

/** @type {WeakMap<Client, Promise<Proof>>} the last proof that each client has queued */
const queuedProofs = new WeakMap();

/**
 * Makes a client follow a branch. An empty one starts at the client's checkpoint.
 * @param {Client} client
 * @param {Branch} branch
 */
export function followBranch(client, branch) {
  const { height, block } = trustAnchor(client.genesis, client.trust.checkpoint);
  branch.highest ??= height > 0 ? { height, hash: block } : undefined;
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
 * Returns the epochs in which a proof's steps claim to start and end; 0 if there is no step.
 * @param {Uint8Array} file
 */
async function epochsOf(file) {
  const input = await openProof(file);
  const steps = input.uint(U16);
  if (steps === 0) {
    return { first: 0, last: 0 };
  }
  input.bytes(U16); // header
  input.bytes(U32); // certificate
  const first = readConfig(input).epoch - 1;
  return { first, last: first + steps };
}

/**
 * If a proof starts after the trusted epoch, renews the client's checkpoint with epoch proofs up to the proof's end.
 * @param {Client} client
 * @param {Uint8Array} file
 */
async function closeGap(client, file) {
  const trustedEpoch = () => trustAnchor(client.genesis, client.trust.checkpoint).config.epoch;
  const { first, last } = await epochsOf(file).catch(() => ({ first: 0, last: 0 })); // `verifyProof` reports why
  const target = first > trustedEpoch() ? last : 0;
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
  const { config, height } = trustAnchor(client.genesis, client.trust.checkpoint);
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
 * @returns {Promise<Proof | undefined>} undefined if the request is outdated, and must be repeated
 */
async function attemptProof(client, path, parameters) {
  const followsBranch = client.trust.requireContinuity === undefined && path !== 'epochs';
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
  const { checkpoint, acceptRecoveries, authorities, trustingPeriodMs, requireContinuity, now } = client.trust;
  /** @type {Trust} */
  const trust = { checkpoint, acceptRecoveries, authorities, trustingPeriodMs, requireContinuity, now };
  trust.renew = (next) => renewals.push(next);
  const proof = await verifyProof(client.genesis, file, trust);
  if (basis !== basisOf(client.trust) || (followsBranch && !extendBranch(client, proof, requestedLink))) {
    return undefined;
  }
  renewals.forEach((next) => renewOnBranch(client, next));
  return proof;
}

/**
 * Fetches and verifies a proof. Requests that would outdate one another are queued.
 * @param {Client} client
 * @param {string} path below `/v1/proofs`
 * @param {Parameters<typeof queryString>[0]} parameters
 * @returns {Promise<Proof>}
 */
export async function fetchProof(client, path, parameters) {
  const concurrent = !client.trust.requireContinuity && (await attemptProof(client, path, parameters));
  if (concurrent) {
    return concurrent;
  }
  /** @returns {Promise<Proof>} */
  const repeat = async () => (await attemptProof(client, path, parameters)) ?? repeat();
  const queued = queuedProofs.get(client)?.then(repeat, repeat) ?? repeat();
  queuedProofs.set(client, queued);
  return queued;
}
