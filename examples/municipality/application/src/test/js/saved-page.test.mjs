import './browser.mjs';
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { assemblePage } from '#kit/saved-page.js';

const ORIGIN = 'https://town.example';
const PAGE = { entry: `${ORIGIN}/app/check/saved.js`, data: { name: '</script><!-- é' } };
const STYLE_SHEETS = [`${ORIGIN}/app/app.css`];

/** @type {Record<string, string>} */
const FILES = {
  '/app/check/saved.js': "import {\n  a,\n} from './a.js';\nimport '../../b.js';\n/** @import { C } from './c.js' */",
  '/app/check/a.js': "export * from './saved.js';\nexport const a = new URL('..', import.meta.url); // from './d.js'",
  '/b.js': "const text = '</script> ë';",
  '/app/app.css': "@import 'check/style.css';\nmain {}",
  '/app/check/style.css': 'header {}',
};

/** @param {Record<string, string>} files */
function serve(files) {
  globalThis.fetch = async (address) => {
    const text = files[new URL(String(address)).pathname];
    return new Response(text, { status: text === undefined ? 404 : 200 });
  };
}

/**
 * @param {string} html
 * @param {string} type
 */
function script(html, type) {
  return new RegExp(`<script type="${type}"[^>]*>(.*?)</script>`, 's').exec(html)?.[1] ?? '';
}

/** @param {string} dataAddress */
function textAt(dataAddress) {
  return Buffer.from(dataAddress.split(',')[1], 'base64').toString();
}

test('a saved page has each module that its entry imports, changed only in the names of imports', async () => {
  serve(FILES);
  const { imports } = JSON.parse(script(await assemblePage(PAGE, STYLE_SHEETS), 'importmap'));
  assert.deepEqual(Object.keys(imports), ['saved/app/check/a.js', 'saved/app/check/saved.js', 'saved/b.js']);
  assert.equal(textAt(imports['saved/b.js']), FILES['/b.js']);
  assert.equal(
    textAt(imports['saved/app/check/saved.js']),
    `import {\n  a,\n} from "saved/app/check/a.js";\nimport "saved/b.js";\n/** @import { C } from './c.js' */`,
  );
  assert.match(textAt(imports['saved/app/check/a.js']), /URL\('..', "https:\/\/saved.invalid\/app\/check\/a.js"\)/);
});

test('it has the rules of imported style sheets first, and data that cannot become markup', async () => {
  serve(FILES);
  const html = await assemblePage(PAGE, STYLE_SHEETS);
  assert.equal(textAt(/stylesheet" href="(.*?)"/.exec(html)?.[1] ?? ''), 'header {}\n\nmain {}');
  assert.deepEqual(JSON.parse(script(html, 'application/json')).data, PAGE.data);
  assert.doesNotMatch(html, /<!--|town\.example/);
});

test('its policy allows its own two scripts and no connection', async () => {
  serve(FILES);
  const html = await assemblePage(PAGE, STYLE_SHEETS);
  const hashes = ['importmap', 'module'].map(
    (type) => `'sha256-${createHash('sha256').update(script(html, type)).digest('base64')}'`,
  );
  assert.ok(html.includes(`script-src data: ${hashes.join(' ')}"`));
  assert.match(html, /content="default-src 'none';/);
  assert.doesNotMatch(html, /connect-src/);
});

test('no page is saved while a module is missing', async () => {
  const { '/b.js': missing, ...others } = FILES;
  serve(others);
  await assert.rejects(assemblePage(PAGE, STYLE_SHEETS), { reason: 'UNREACHABLE' });
});
