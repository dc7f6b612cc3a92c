import { readFileSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';

const SITE = 'http://site.invalid';
const REFERENCE = /<(a|img|link|script)\b[^>]*?\s(?:href|src)="([^"]*)"/g;
const ID = /\sid="([^"]*)"/g;

/** @typedef {{ ids: Set<string>, references: { element: string, address: string }[] }} ParsedFile */

/** @param {string} text */
const unescape = (text) => text.replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');

/**
 * Checks the HTML files of a directory that is served under the path `base`. Returns a line for each link, anchor,
 * image, script or style sheet that is missing, and for each of the last three that is on another host.
 * @param {string} directory
 * @param {string} base
 */
export function findDeadLinks(directory, base) {
  const files = new Map(
    readdirSync(directory, { recursive: true, encoding: 'utf8' }).map((file) => [
      base + file.replaceAll(sep, '/'),
      parse(file.endsWith('.html') ? readFileSync(join(directory, file), 'utf8') : ''),
    ]),
  );
  const problems = [...files].flatMap(([path, { references }]) =>
    references
      .filter(({ element, address }) => !isValid(element, new URL(unescape(address), SITE + path), files))
      .map(({ address }) => `${path}: ${address}`),
  );
  return [...new Set(problems)];
}

/**
 * @param {string} html
 * @returns {ParsedFile}
 */
function parse(html) {
  return {
    ids: new Set(Array.from(html.matchAll(ID), (match) => unescape(match[1]))),
    references: Array.from(html.matchAll(REFERENCE), ([, element, address]) => ({ element, address })),
  };
}

/**
 * @param {string} element
 * @param {URL} url
 * @param {Map<string, ParsedFile>} files
 */
function isValid(element, url, files) {
  if (url.origin !== SITE) {
    return element === 'a' || url.protocol === 'data:';
  }
  const target = files.get(decodeURIComponent(url.pathname).replace(/\/$/, '/index.html'));
  return target !== undefined && (url.hash === '' || target.ids.has(decodeURIComponent(url.hash.slice(1))));
}
