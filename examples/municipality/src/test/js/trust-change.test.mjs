import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { settings } from '#kit/state.js';
import { redrawWhenTrustChanges } from '../../main/resources/org/tallystick/examples/municipality/pages/common/trust-change.js';

/** A screen that is open, in a window of its own. */
function openScreen() {
  const window = new EventTarget();
  globalThis.addEventListener = window.addEventListener.bind(window);
  const visit = new AbortController();
  const screen = { redraws: 0, visit, hear: (/** @type {string} */ type) => window.dispatchEvent(new Event(type)) };
  redrawWhenTrustChanges(visit.signal, () => screen.redraws++);
  return screen;
}

test('a new checkpoint draws an open screen again, and other storage does not', () => {
  const screen = openScreen();
  localStorage.language = 'nl';
  screen.hear('storage');
  assert.equal(screen.redraws, 0);
  localStorage[`checkpoint ${settings.chainId}`] = '01';
  screen.hear('storage');
  assert.equal(screen.redraws, 1);
});

test('a page that comes back from the history notices a change, and a screen that was left does not', () => {
  const screen = openScreen();
  localStorage.recoveries = 'abcd';
  screen.hear('pageshow');
  screen.visit.abort();
  screen.hear('storage');
  assert.equal(screen.redraws, 1);
});
