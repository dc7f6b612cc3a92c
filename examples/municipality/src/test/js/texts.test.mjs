import assert from 'node:assert/strict';
import { test } from 'node:test';
import english from '../../main/resources/org/tallystick/examples/municipality/texts/en.js';
import dutch from '../../main/resources/org/tallystick/examples/municipality/texts/nl.js';
import englishReasons from '../../main/resources/org/tallystick/examples/municipality/texts/reasons-en.js';
import dutchReasons from '../../main/resources/org/tallystick/examples/municipality/texts/reasons-nl.js';
import { pageModules } from './fixtures.mjs';

/** A call of `t`: its key, and a comma if values follow. */
const CALL = /\bt\(\s*'([^']+)'(,?)/g;

const sources = [...pageModules().values()].join('\n');
const calls = Array.from(sources.matchAll(CALL), ([, key, comma]) => ({ key, hasValues: comma === ',' }));

/**
 * @param {Record<string, string>} texts
 * @returns {Record<string, string[]>} the placeholders of each key
 */
function placeholdersOf(texts) {
  return Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, text.match(/\{\w+}/g)?.sort() ?? []]));
}

test('both languages have the same keys and placeholders', () => {
  assert.deepEqual(placeholdersOf(dutch), placeholdersOf(english));
  assert.deepEqual(placeholdersOf(dutchReasons), placeholdersOf(englishReasons));
});

test('each key that is used exists, and each that exists is used', () => {
  const used = new Set(calls.map(({ key }) => key));

  assert.deepEqual([...used].sort(), Object.keys(english).sort());
});

test('a text gets values exactly if it has placeholders', () => {
  const placeholders = placeholdersOf(english);

  assert.deepEqual(
    calls.filter(({ key, hasValues }) => hasValues !== placeholders[key].length > 0),
    [],
  );
});

test('each reason with which the pages refuse has words', () => {
  const refusals = sources.matchAll(/\b(?:refuse|ensure)\([^;]*?'([A-Z]\w+)'\)/g);
  const reasons = new Set(Array.from(refusals, ([, reason]) => reason));

  assert.ok(reasons.has('OfflineLimit'));
  assert.deepEqual(
    [...reasons].filter((reason) => !(reason in englishReasons)),
    [],
  );
});
