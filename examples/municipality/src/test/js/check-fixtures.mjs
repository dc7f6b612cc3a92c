// What the Java library has recorded for every checker, and the published vectors.
import '../../../../../examples/municipality/application/src/test/js/browser.mjs';
import { existsSync, readFileSync } from 'node:fs';
import { fromHex, readGenesis } from '#gateway/tallystick.js';
import { readKnowledge } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/knowledge.js';

/**
 * @typedef {object} RecordedCase
 * @property {string} name
 * @property {string} text
 * @property {string} now
 * @property {{audience: string, nonce: string}} [challenge]
 * @property {string} status
 * @property {string} [subject]
 * @property {Record<string, string>} [values]
 */

const recorded = JSON.parse(
  readFileSync(new URL('../../../certificates/src/test/resources/cases.json', import.meta.url), 'utf8'),
);

/** @type {RecordedCase[]} */
export const CASES = recorded.cases;
export const GENESIS = await readGenesis(fromHex(recorded.genesis));
export const NEWER_FILE = fromHex(recorded.knowledge);
export const OLDER_FILE = fromHex(recorded.olderKnowledge);
export const KNOWLEDGE = await readKnowledge(GENESIS, NEWER_FILE, { acceptOneSigner: true });

/** @param {string} name */
export function recordedCase(name) {
  const found = CASES.find((candidate) => candidate.name === name);
  if (!found) {
    throw new Error(`the case "${name}" is not recorded`);
  }
  return found;
}

const PUBLISHED = process.env.TALLYSTICK_VECTORS;

/** The options of a test that reads published vectors. */
export const NEEDS_VECTORS = {
  skip: !existsSync(`${PUBLISHED}/sd-jwt`) && 'TALLYSTICK_VECTORS names no folder with vectors',
};

/** @param {string} path such as `base45/pairs.json` */
export function published(path) {
  return readFileSync(`${PUBLISHED}/${path}`, 'utf8');
}
