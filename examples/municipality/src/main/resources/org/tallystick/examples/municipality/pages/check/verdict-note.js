// Renders a verdict.
import { el, facts, note } from '../kit/kit.js';
import { ageInWords, factsInWords, isStale, toneOf, verdictInWords } from './sentence.js';
import { t } from './texts.js';

/** @import { Child } from '../../parts.js' */
/** @import { Verdict } from './format/verdict.js' */

/**
 * Converts the Unicode isolates from `sentence.js` to elements; `el` would escape the raw characters.
 * @param {string} words
 * @returns {Child}
 */
function withIsolates(words) {
  return words.split(/[\u2068\u2069]/).map((piece, place) => (place % 2 === 0 ? piece : el('bdi', piece)));
}

/**
 * @param {Verdict} verdict
 * @param {number} asOf
 * @param {number} now
 */
export function verdictNote(verdict, asOf, now) {
  const mayBeRevoked = verdict.outcome === 'VALID' && isStale(asOf, now);
  const sentence = verdictInWords(verdict, asOf);
  const endOfGist = sentence.indexOf(':') + 1;
  return note(
    toneOf(verdict, asOf, now),
    el('p.verdict', el('strong', sentence.slice(0, endOfGist)), withIsolates(sentence.slice(endOfGist))),
    mayBeRevoked && el('p', t('check.stale', { age: ageInWords(asOf, now) })),
    verdict.statement && facts(...factsInWords(verdict.statement).map((pair) => pair.map(withIsolates))),
  );
}
