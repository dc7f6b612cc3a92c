// Whether this browser can run an application, and whether it will keep what the application stores.
import { Key } from '../../tallystick.js';

/** A database that does not open in this time counts as absent: some browsers never answer. */
const STORAGE_PATIENCE_MILLIS = 10_000;

const PROBE = 'probe';

/**
 * The first thing that keeps this browser from running an application.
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
      timer = setTimeout(reject, STORAGE_PATIENCE_MILLIS);
    });
    await Promise.race([Key.load(PROBE), silence]);
    return true;
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
  }
}

/** Asks the browser not to drop the keys when it is short of room. It does not wait: the browser may ask its user. */
export function askToKeepStorage() {
  navigator.storage?.persist?.().catch(() => false);
}

/**
 * Whether the browser has promised to keep the keys. A private window cannot be recognised, but it promises nothing.
 * @returns {Promise<boolean>}
 */
export async function keepsStorage() {
  return (await navigator.storage?.persisted?.().catch(() => false)) ?? false;
}
