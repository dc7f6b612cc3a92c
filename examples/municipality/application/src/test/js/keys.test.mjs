import './browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { Key } from '#gateway/tallystick.js';
import { browserObstacle, keepsStorage } from '#kit/browser.js';
import { keyOfCode } from '#kit/codes.js';
import { keptKey, ownKey, replaceKey } from '#kit/keys.js';

/** @import { TestContext } from 'node:test' */

Object.assign(navigator, {
  locks: { request: (/** @type {string} */ _, /** @type {() => unknown} */ work) => work() },
});

/**
 * A fake browser database that silently drops some keys.
 * @param {TestContext} context
 * @param {(key: Key) => boolean} keeps
 */
function database({ mock }, keeps) {
  /** @type {Map<string, Key | undefined>} */
  const stored = new Map();
  mock.method(Key, 'load', async (/** @type {string} */ name) => stored.get(name));
  mock.method(Key, 'forget', async (/** @type {string} */ name) => stored.delete(name));
  /**
   * @this {Key}
   * @param {string} name
   */
  async function save(name) {
    stored.set(name, keeps(this) ? this : undefined);
  }
  mock.method(Key.prototype, 'save', save);
}

test('a browser keeps one key under a name, in Web Crypto, and a mistyped code does not replace it', async (context) => {
  database(context, () => true);
  const key = await ownKey('phone');
  assert.ok(!(key.secret instanceof ArrayBuffer));
  await assert.rejects(
    replaceKey('phone', (options) => keyOfCode('wrong', '', options)),
    { reason: 'MistypedCode' },
  );
  assert.equal(await ownKey('phone'), key);
  assert.equal(await replaceKey('phone', Key.generate), await keptKey('phone'));
  assert.notEqual(await keptKey('phone'), key);
});

test('a browser that cannot store a key of Web Crypto gets a portable one', async (context) => {
  database(context, ({ secret }) => secret instanceof ArrayBuffer);
  assert.equal(await ownKey('phone'), await keptKey('phone'));
});

test('a key that is not stored is never used', async (context) => {
  database(context, () => false);
  await assert.rejects(ownKey('phone'), { reason: 'NoStorage' });
});

test('the check names the first obstacle', async (context) => {
  assert.equal(await browserObstacle(), 'InsecureAddress');
  Object.assign(globalThis, { isSecureContext: true });
  assert.equal(await browserObstacle(), 'NoStorage');
  database(context, () => true);
  assert.equal(await browserObstacle(), undefined);
  assert.equal(await keepsStorage(), false);
  Object.assign(navigator, { locks: undefined });
  assert.equal(await browserObstacle(), 'OldBrowser');
});
