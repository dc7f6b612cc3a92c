// Fetches the verifier's trust data and caches the newest version. The requests are identical for all users.
import { forFetchedProof } from '../../js/client/proofs.js';
import { fromHex, readGenesis } from '../../tallystick.js';
import { SECOND, pause, refuse, storedTrust } from '../kit/kit.js';
import { readKnowledge, updateKnowledge } from './format/knowledge.js';

/** @import { Genesis } from '../../tallystick.js' */
/** @import { Knowledge } from './format/knowledge.js' */

/** @typedef {{knowledge: Knowledge, problem?: unknown}} Renewal `problem` says why the knowledge is not new */

const GENESIS = '../v1/genesis';
const KNOWLEDGE = 'public/certificates/knowledge';
const CACHE = 'knowledge';

/** Retryable HTTP statuses. */
const BUSY = [429, 503];

/** The download timeout, including retries. Users with cached data do not wait for it. */
const DOWNLOAD_TIMEOUT = 60 * SECOND;

/**
 * @param {string} path
 * @returns {Promise<Uint8Array>}
 */
async function fetchBytes(path) {
  const request = { credentials: /** @type {const} */ ('omit'), signal: AbortSignal.timeout(DOWNLOAD_TIMEOUT) };
  try {
    let response = await fetch(path, request);
    while (BUSY.includes(response.status)) {
      await pause(SECOND);
      response = await fetch(path, request);
    }
    return response.ok ? new Uint8Array(await response.arrayBuffer()) : refuse('UNREACHABLE');
  } catch {
    return refuse('UNREACHABLE');
  }
}

/** @returns {Promise<{genesis: Genesis, encoded: string}>} `encoded` has its bytes, in hexadecimal */
export async function fetchGenesis() {
  const { encoded } = JSON.parse(new TextDecoder().decode(await fetchBytes(GENESIS)));
  return { genesis: await readGenesis(fromHex(encoded)), encoded };
}

/**
 * @param {Genesis} genesis
 * @param {Uint8Array} [file]
 * @returns {Promise<Knowledge | undefined>}
 */
async function stillTrusted(genesis, file) {
  return file && readKnowledge(genesis, file, forFetchedProof(storedTrust(genesis.chainId))).catch(() => undefined);
}

/**
 * Returns the cached trust data, after verifying it again.
 * @param {Genesis} genesis
 * @returns {Promise<Knowledge | undefined>} undefined without any, or if the reader no longer trusts what it rests on
 */
export async function keptKnowledge(genesis) {
  const kept = await (await caches.open(CACHE)).match(genesis.chainId);
  return stillTrusted(genesis, kept && new Uint8Array(await kept.arrayBuffer()));
}

/**
 * Fetches the trust data, and caches it unless any tab has stored a newer version.
 * @param {Genesis} genesis
 * @param {Uint8Array} [inUse] the file of this tab's knowledge, which a full disk may have kept from being stored
 * @returns {Promise<Renewal>} lower than that only if the reader no longer trusts it
 * @throws the problem, if the browser has no knowledge either
 */
export async function renewKnowledge(genesis, inUse) {
  const trust = forFetchedProof(storedTrust(genesis.chainId));
  /** @returns {Promise<Renewal>} */
  const renew = async () => {
    const [stored, own] = await Promise.all([keptKnowledge(genesis), stillTrusted(genesis, inUse)]);
    const kept = own && own.height > (stored?.height ?? 0) ? own : stored;
    try {
      const file = await fetchBytes(KNOWLEDGE);
      if (kept) {
        await updateKnowledge(kept, genesis, file, trust);
      }
      // The file must also verify against the user's trust settings alone, or the next refresh would discard it and
      // accept any other.
      const knowledge = await readKnowledge(genesis, file, trust);
      const cache = await caches.open(CACHE);
      // a full disk must not block checks
      await cache.put(genesis.chainId, new Response(file.slice())).catch(() => undefined);
      return { knowledge };
    } catch (problem) {
      return kept ? { knowledge: kept, problem } : Promise.reject(problem);
    }
  };
  return navigator.locks.request(CACHE, renew);
}
