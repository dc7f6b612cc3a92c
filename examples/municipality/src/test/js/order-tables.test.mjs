import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { fileURLToPath } from 'node:url';
import { wordsFor } from '#kit/language.js';
import { orderTable } from '#kit/oversight/items.js';
import '../../main/resources/org/tallystick/examples/municipality/pages/roles/order-texts.js';

/** An element without behaviour. */
class Node {
  classList = { add() {} };

  setAttribute() {}

  replaceChildren() {}

  hasChildNodes() {}
}
Object.assign(globalThis, { Node, document: { createElement: () => new Node() } });

/**
 * @param {string} folder
 * @returns {{path: string, source: string}[]}
 */
function sourcesIn(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : [{ path, source: readFileSync(path, 'utf8') }];
  });
}

const SOURCES = sourcesIn(fileURLToPath(new URL('../../main', import.meta.url)));

/** @param {RegExp} pattern */
const inJava = (pattern) =>
  SOURCES.filter(({ path }) => path.endsWith('.java')).flatMap(({ source }) => [...source.matchAll(pattern)]);

/** @param {string} key */
function hasItem(key) {
  const values = { name: 'A', who: 'A', subject: 'A', title: 'A', shop: 'A', recipient: 'A' };
  const more = { expense: 'TRIP', date: '2027-01-02', evidence: [] };
  return Boolean(
    orderTable([{ key, values: /** @type {any} */ ({ ...values, ...more }), isWarning: false }], []).items[0].name,
  );
}

test('every kind of order has a title', () => {
  const kinds = inJava(/(?:OrderKind\.of|orderKind)\(\s*"([\w-]+)"/g).map(([, kind]) => kind);
  assert.ok(kinds.includes('approve-claims'));
  assert.deepEqual(
    kinds.filter((kind) => !wordsFor('orderKind', kind)),
    [],
  );
});

test('a note that starts with a name has a row of its own; see roles/order-items.js', () => {
  const named = inJava(/Note\.of\(\s*"([\w.]+)",\s*"(?:name|who|subject|title|shop|recipient)"/g).map(([, key]) => key);
  assert.ok(named.includes('shops.new'));
  assert.deepEqual(
    named.filter((key) => !hasItem(key)),
    ['payouts.uploaded'],
  ); // names the uploader, not a payee
});

test('every role that shows orders loads their rows', () => {
  const roles = SOURCES.filter(({ source }) => source.includes('oversightScreens'));
  assert.ok(roles.length > 0);
  assert.deepEqual(
    roles.filter(({ source }) => !source.includes('order-texts.js')).map(({ path }) => path),
    [],
  );
});
