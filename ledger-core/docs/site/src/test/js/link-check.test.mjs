import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { findDeadLinks } from '../../../.vitepress/link-check.js';

/**
 * Checks a site under /docs/ with a guide, an image, and this home page.
 * @param {string} homePage
 */
function check(homePage) {
  const directory = mkdtempSync(join(tmpdir(), 'site-'));
  try {
    mkdirSync(join(directory, 'guide'));
    writeFileSync(join(directory, 'guide/index.html'), '<h2 id="café">Café</h2>');
    writeFileSync(join(directory, 'chart.svg'), '');
    writeFileSync(join(directory, 'index.html'), homePage);
    return findDeadLinks(directory, '/docs/');
  } finally {
    rmSync(directory, { recursive: true });
  }
}

test('accepts pages, anchors and images that exist, and links to other hosts', () => {
  const html = '<a href="guide/#caf%C3%A9"><img alt="" src="/docs/chart.svg"></a><a href="https://example.org/"></a>';

  assert.deepEqual(check(html), []);
});

test('reports a missing page, anchor or image, and a link outside the base path', () => {
  const html = '<a href="gone.html"></a><a href="guide/#gone"></a><img src="gone.png"><a href="/guide/"></a>';

  assert.deepEqual(
    check(html),
    ['gone.html', 'guide/#gone', 'gone.png', '/guide/'].map((address) => `/docs/index.html: ${address}`),
  );
});

test('reports a script on another host', () => {
  assert.deepEqual(check('<script src="https://example.org/a.js"></script>'), [
    '/docs/index.html: https://example.org/a.js',
  ]);
});
