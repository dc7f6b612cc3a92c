// Browser feature detection and persistent storage.
import { Key } from '../../tallystick.js';

/** The timeout for opening the database, because some browsers never respond. */
const STORAGE_TIMEOUT_MILLIS = 10_000;

const PROBE = 'probe';

/**
 * Returns the first reason why this browser cannot run an application.
 * @returns {Promise<'InsecureAddress' | 'OldBrowser' | 'NoStorage' | undefined>} a reason, which `explain` has words for
 */
export async function browserObstacle() {
  if (!globalThis.isSecureContext) {
    return 'InsecureAddress';
  }
  const needed = [globalThis.crypto?.subtle, navigator.locks, globalThis.structuredClone, AbortSignal.timeout];
  if (!needed.every(Boolean)) {
    return 'OldBrowser';
  }
  return (await canStore()) ? undefined : 'NoStorage';
}

async function canStore() {
  let timer;
  try {
    localStorage.setItem(PROBE, '');
    localStorage.removeItem(PROBE);
    const silence = new Promise((_, reject) => {
      timer = setTimeout(reject, STORAGE_TIMEOUT_MILLIS);
    });
    await Promise.race([Key.load(PROBE), silence]);
    return true;
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Requests persistent storage, so that keys are not evicted. Does not wait, because the browser may prompt the user.
 */
export function askToKeepStorage() {
  navigator.storage?.persist?.().catch(() => false);
}

/**
 * Whether storage is persistent. Private windows cannot be detected, but they do not grant persistence.
 * @returns {Promise<boolean>}
 */
export async function keepsStorage() {
  return (await navigator.storage?.persisted?.().catch(() => false)) ?? false;
}
