// The till opens without connection only if the browser has a copy of every module that it needs.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { installForOfflineUse } from '#kit/install.js';

const PROJECT = new URL('../../../../../', import.meta.url);
const PAGES = new URL('../../main/resources/org/tallystick/examples/municipality/pages/', import.meta.url);
const KIT_PAGES = new URL(
  'examples/municipality/application/src/main/resources/org/tallystick/application/pages/',
  PROJECT,
);
const GATEWAY = new URL('ledger-core/server/gateway/src/main/resources/org/tallystick/gateway/', PROJECT);

const ORIGIN = 'http://127.0.0.1/';
const APP = `${ORIGIN}app/`;

/** The kit has the browser remember this many of the files that a page has fetched; the rest would be missing from the copy. */
const RESOURCE_TIMING_BUFFER_SIZE = 2_000;

const STATIC_IMPORT = /^(?:import|export)\s(?:[^;']*?\sfrom\s)?'(\.[^']+)';/gm;
const COMMENT = /\/\*[^]*?\*\/|^\s*\/\/.*/gm;

/** @param {string} url of a file that the gateway serves */
function sourceOf(url) {
  const folder = /\/app\/(kit\/|offline\.js)/.test(url) ? KIT_PAGES : PAGES;
  const file = url.startsWith(APP)
    ? new URL(url.slice(APP.length), folder)
    : new URL(url.slice(ORIGIN.length), GATEWAY);
  return readFileSync(file, 'utf8');
}

/** The URLs of the modules that a browser has loaded when the till's `role.js` runs. Fails if one does not exist. */
function modulesOfTheTill() {
  const urls = new Set([`${APP}app.js`, `${APP}till/role.js`]);
  for (const url of urls) {
    for (const [, path] of sourceOf(url).matchAll(STATIC_IMPORT)) {
      urls.add(new URL(path, url).href);
    }
  }
  return [...urls];
}

/**
 * Installs the till in a browser that has fetched some URLs.
 * @param {import('node:test').TestContext} context
 * @param {string[]} fetched
 * @returns {Promise<string[]>} the URLs that were copied
 */
async function install(context, fetched) {
  context.mock.method(performance, 'getEntriesByType', () => fetched.map((name) => ({ name })));
  /** @type {string[]} */
  const copied = [];
  const cache = { addAll: async (/** @type {string[]} */ urls) => copied.push(...urls) };
  const register = context.mock.fn();
  Object.defineProperties(globalThis, {
    caches: { configurable: true, value: { open: async () => cache } },
    navigator: { configurable: true, value: { serviceWorker: { register } } },
  });
  await installForOfflineUse();
  assert.deepEqual(register.mock.calls[0].arguments, ['offline.js']);
  return copied.map((url) => new URL(url, APP).href);
}

/**
 * Starts the service worker.
 * @param {(request: any) => Promise<Response>} fetch the network
 * @param {(request: any) => Response | undefined} match the copies
 * @param {(callback: () => void) => void} setTimeout
 * @returns {(request: object) => Promise<Response> | undefined} undefined if it leaves a request to the browser
 */
function startWorker(fetch, match, setTimeout = () => {}) {
  /** @type {Function} */
  let onFetch;
  const addEventListener = (/** @type {string} */ _, /** @type {Function} */ listener) => {
    onFetch = listener;
  };
  runInNewContext(sourceOf(`${APP}offline.js`), { addEventListener, fetch, Response, setTimeout, caches: { match } });
  return (request) => {
    /** @type {Promise<Response> | undefined} */
    let reply;
    onFetch({
      request,
      respondWith: (/** @type {Promise<Response>} */ response) => {
        reply = response;
      },
    });
    return reply;
  };
}

/**
 * Hands the service worker one request.
 * @param {string} method
 * @param {() => Promise<Response>} fetch the network
 * @param {Response} [copy]
 * @returns {Promise<Response> | undefined} undefined if the worker leaves the request to the browser
 */
function fetchViaWorker(method, fetch, copy) {
  return startWorker(fetch, () => copy)({ method });
}

test('every module of the till and of the client is copied once, and no operation is', async (context) => {
  const modules = modulesOfTheTill();
  assert.ok(modules.includes(`${ORIGIN}tallystick.js`) && modules.includes(`${APP}till/outbox.js`));
  const files = [...modules, `${ORIGIN}page.css`, `${APP}app.css`];

  const copied = await install(context, [...files, ...files, `${APP}about`]);

  const others = [APP, `${ORIGIN}icon.svg`, `${ORIGIN}health/live`, `${ORIGIN}v1/genesis`, `${ORIGIN}v1/contracts`];
  assert.deepEqual(copied.sort(), [...files, ...others].sort());
});

test('no module of the till loads another one later, when the copy has been made', () => {
  const lazy = modulesOfTheTill().filter((url) => /\bimport\(/.test(sourceOf(url).replace(COMMENT, '')));

  assert.deepEqual(lazy, [`${APP}app.js`]); // it loads the roles
});

test('the browser remembers all modules of the till, with space for those of another role', () => {
  assert.ok(modulesOfTheTill().length < RESOURCE_TIMING_BUFFER_SIZE / 2);
});

test('the service worker answers with the copy only while the gateway cannot be reached', async () => {
  const copy = new Response('copy');
  const fresh = new Response('fresh');
  const rejection = new Response('', { status: 403 });
  const fromProxy = new Response('', { status: 502 });

  assert.equal(await fetchViaWorker('GET', async () => fresh, copy), fresh);
  assert.equal(await fetchViaWorker('GET', async () => rejection, copy), rejection);
  assert.equal(await fetchViaWorker('GET', async () => fromProxy, copy), copy);
  assert.equal(await fetchViaWorker('GET', async () => fromProxy), fromProxy);
  assert.equal(await fetchViaWorker('GET', () => Promise.reject(new TypeError('offline')), copy), copy);
  assert.equal(
    fetchViaWorker('POST', async () => fresh, copy),
    undefined,
  );
});

test('the service worker waits for a slow gateway, but only once for a silent one', async () => {
  const [copy, fresh] = [new Response('copy'), new Response('fresh')];
  /** @type {((response: Response) => void)[]} */
  const asked = [];
  /** @type {(() => void)[]} */
  const timers = [];
  const network = () => new Promise((resolve) => asked.push(resolve));
  const worker = startWorker(
    network,
    () => copy,
    (timer) => timers.push(timer),
  );
  const get = () => worker({ method: 'GET' });
  const soFar = (/** @type {unknown} */ reply) => Promise.race([reply, settle('waiting')]);
  const fireTimeouts = () => timers.splice(0).forEach((timer) => timer());

  const [first, second] = [get(), get()];
  asked[0](fresh);
  assert.equal(await soFar(first), fresh);
  const third = get();
  await settle();
  asked[1](fresh);
  assert.equal(await soFar(second), fresh);
  fireTimeouts();
  assert.equal(await soFar(third), 'waiting');

  fireTimeouts();
  assert.equal(await soFar(third), copy);
  assert.equal(await soFar(get()), copy);

  asked[2](fresh);
  await settle();
  assert.equal(await soFar(get()), 'waiting');
});

test('no copy is renewed from an old copy, which would mix two releases', async () => {
  const copy = new Response('copy');
  const worker = startWorker(
    () => Promise.reject(new TypeError('offline')),
    () => copy,
  );

  assert.equal(worker({ method: 'GET', url: `${APP}app.js`, destination: '' }), undefined);
  assert.equal(await worker({ method: 'GET', url: `${APP}app.js`, destination: 'script' }), copy);
});
