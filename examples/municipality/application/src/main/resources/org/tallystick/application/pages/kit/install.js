// Caches the pages in the browser, so that the service worker offline.js can open them offline.
//
// There is no module list to maintain: the cache holds every script and style sheet that the page has loaded. It is
// complete as long as a role uses only static imports.

import brand from './brand-settings.js';

/** The resources that a page fetches on load, other than scripts and style sheets. */
const OTHER_FILES = [
  './',
  '../icon.svg',
  ...(brand.logo ? [brand.logo] : []),
  '../health/live',
  '../v1/genesis',
  '../v1/contracts',
];

/**
 * Creates or refreshes the cache, and registers the service worker. Call it after the role's modules have loaded.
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
 * The gateway's content security policy requires Trusted Types, so browsers that support them reject plain strings.
 * @returns {string}
 */
function workerUrl() {
  const rules = { createScriptURL: () => 'offline.js' };
  const policy = Reflect.get(globalThis, 'trustedTypes')?.createPolicy('worker', rules) ?? rules;
  return policy.createScriptURL('');
}
