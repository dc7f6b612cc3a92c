import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

const PAGES = new URL('../../main/resources/org/tallystick/application/pages/', import.meta.url);
const GATEWAY = new URL(
  '../../../../../../ledger-core/server/gateway/src/main/resources/org/tallystick/gateway/',
  import.meta.url,
);
const INDEX = new URL('https://ledger.example/app/');
const STATIC_IMPORT = /^(?:import |(?:import|export) [^;']*from )'(.*?)';/gm;

/** @param {URL} address at which a gateway serves a file */
function sourceAt({ pathname }) {
  const file = pathname.startsWith(INDEX.pathname)
    ? new URL(pathname.slice(INDEX.pathname.length), PAGES)
    : new URL(pathname.slice(1), GATEWAY);
  return readFileSync(file, 'utf8');
}

/**
 * @param {URL} address of a module
 * @param {Set<string>} found gets that address, and those of all modules that are loaded with it
 */
function collectModules(address, found) {
  if (!found.has(address.href)) {
    found.add(address.href);
    for (const [, imported] of sourceAt(address).matchAll(STATIC_IMPORT)) {
      collectModules(new URL(imported, address), found);
    }
  }
  return found;
}

test('index.html names all that kit.js loads, so that the browser asks for it at once', () => {
  const links = sourceAt(new URL('index.html', INDEX)).matchAll(/rel="modulepreload" href="(.*?)"/g);
  const named = new Set(Array.from(links, ([, path]) => new URL(path, INDEX).href));
  assert.deepEqual(named, collectModules(new URL('kit/kit.js', INDEX), new Set()));
});
