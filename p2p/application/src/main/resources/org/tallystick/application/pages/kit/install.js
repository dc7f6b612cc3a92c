// Copies the pages into the browser, so that the service worker offline.js can open them without connection.
//
// There is no list of modules to maintain: the copy has every script and style sheet that the page has loaded.
// That is complete as long as a role imports all that it uses statically.

/** What a page fetches when it opens, apart from scripts and style sheets. */
const OTHER_FILES = ['./', '../icon.svg', '../health/live', '../v1/genesis', '../v1/contracts'];

/**
 * Makes or renews the copies, and registers the service worker. Call it after the role's modules have been loaded.
 * @returns {Promise<void>} rejects without connection, or if the browser has no service workers
 */
export async function installForOfflineUse() {
  const loaded = performance.getEntriesByType('resource').map((entry) => entry.name);
  const scriptsAndStyles = new Set(loaded.filter((url) => /\.(js|css)$/.test(url)));
  const cache = await caches.open('pages');
  await cache.addAll([...scriptsAndStyles, ...OTHER_FILES]);
  await navigator.serviceWorker.register(workerUrl());
}

/**
 * The gateway's content security policy demands Trusted Types, so a browser that has them accepts no plain string.
 * @returns {string}
 */
function workerUrl() {
  const rules = { createScriptURL: () => 'offline.js' };
  const policy = Reflect.get(globalThis, 'trustedTypes')?.createPolicy('worker', rules) ?? rules;
  return policy.createScriptURL('');
}
