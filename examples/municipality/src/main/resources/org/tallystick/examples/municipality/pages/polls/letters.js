// Prints the letters of an open poll, in parts, and a lost one again.
/** @import { Child } from '../../parts.js' */
/** @import { Letter, Progress, Terms, Voter } from './types.js' */
import {
  buttons,
  card,
  disclosure,
  el,
  find,
  formatMoment,
  lines,
  note,
  read,
  selectField,
  showForPrinting,
  write,
} from '../kit/kit.js';
import { backToPoll, voterSearch } from './parts.js';
import { pollSheet } from './sheet.js';
import { t } from './texts.js';

/** @typedef {{first: number, officer: {name: string}, at: string}} Printed */
/** @typedef {{part: number, first: number, last: number, prints: Printed[]}} Part */
/** @typedef {{parts: Part[], maxPrints: number, reprints: Printed[], maxReprints: number}} Log */
/** @typedef {(letters: Letter[]) => null} Show */

/** @param {Printed} printed */
function byWhom({ officer, at }) {
  return `${officer.name}, ${formatMoment(at)}`;
}

/**
 * @param {string} poll
 * @param {Log} log
 * @param {Show} show
 */
function partsCard(poll, { parts, maxPrints }, show) {
  const items = parts.map(({ part, first, last, prints }) => {
    const label = prints.length === 0 ? t('letters.print', { part }) : t('letters.printAgain', { part });
    const run = async () => show(await write('PrintPollLetters', { poll, part }));
    return [
      el('b', t('letters.part', { first, last })),
      prints.map((printed) => el('small', t('letters.printedBy', { who: byWhom(printed) }))),
      prints.length < maxPrints && buttons({ label, run }),
    ];
  });
  const done = parts.filter(({ prints }) => prints.length > 0).length;
  return card(
    t('letters.all'),
    el('p', t('letters.lead', { done, parts: parts.length, max: maxPrints })),
    lines(items),
  );
}

/**
 * @param {string} poll
 * @param {Log} log
 * @param {Show} show
 */
function lostCard(poll, { reprints, maxReprints }, show) {
  /** @param {Voter} voter */
  const reprinting = ({ number }) =>
    buttons({
      label: t('lost.print', { number }),
      run: async () => show([await write('ReprintPollLetter', { poll, number })]),
    });
  const earlier = reprints.map((printed) => t('lost.line', { number: printed.first, who: byWhom(printed) }));
  return card(
    t('lost.title'),
    el('p', t('lost.lead')),
    voterSearch(poll, reprinting),
    disclosure(t('lost.count', { used: reprints.length, max: maxReprints }), lines(earlier)),
  );
}

/**
 * @param {Terms} terms
 * @param {HTMLElement} choice of the language
 * @returns {Show}
 */
function printer(terms, choice) {
  return (letters) => {
    const language = /** @type {HTMLSelectElement} */ (find(choice, 'select')).value === 'en' ? 'en' : 'nl';
    showForPrinting(
      el('div.screen', note('warn', t('letters.printNow'))),
      letters.map((letter) => pollSheet(terms, letter, language)),
    );
    return null;
  };
}

/**
 * @param {Record<string, string>} parameters `id` of the poll
 * @returns {Promise<Child>}
 */
export async function drawLetters({ id }) {
  /** @type {[Progress, Log]} */
  const [{ terms }, log] = await Promise.all([read('FollowPoll', { poll: id }), read('ShowPollLetters', { poll: id })]);
  const language = selectField(t('letters.language'), 'language', { nl: 'Nederlands', en: 'English' });
  const show = printer(terms, language);
  const cards = [partsCard(id, log, show), lostCard(id, log, show)];
  const isPosted = log.parts.every(({ prints }) => prints.length > 0);
  return [backToPoll(id, terms.name), el('div.poll-pair', language), isPosted ? cards.reverse() : cards];
}
