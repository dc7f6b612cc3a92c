// Prints an open poll's letters in batches, and reprints lost ones. Each print job first needs a colleague's approval.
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
  saveAndRedraw,
  selectField,
  showForPrinting,
  write,
} from '../kit/kit.js';
import { backToPoll, voterSearch } from './parts.js';
import { pollSheet } from './sheet.js';
import { t } from './texts.js';

/** @typedef {{first: number, officer: {name: string}, at: string}} Printed */
/** @typedef {{part: number, first: number, last: number, prints: Printed[], isPermitted: boolean}} Part */
/** @typedef {(letters: Letter[]) => null} Show */

/**
 * @typedef {object} Log
 * @property {Part[]} parts
 * @property {number} maxPrints
 * @property {Printed[]} reprints
 * @property {number} maxReprints
 * @property {number[]} permittedLetters
 */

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
  /** @type {(firstPart: number, lastPart: number) => () => Promise<void>} */
  const asking = (firstPart, lastPart) => () => saveAndRedraw('AskToPrintParts', { poll, firstPart, lastPart });

  /** @param {Part} shown */
  function actionFor({ part, prints, isPermitted }) {
    if (isPermitted) {
      const run = async () => show(await write('PrintPollLetters', { poll, part }));
      return buttons({ label: t('letters.print', { part }), run });
    }
    const canRepeat = prints.length > 0 && prints.length < maxPrints;
    return canRepeat && buttons({ label: t('letters.askAgain', { part }), run: asking(part, part) });
  }
  const items = parts.map((part) => [
    el('b', t('letters.part', { first: part.first, last: part.last })),
    part.prints.map((printed) => el('small', t('letters.printedBy', { who: byWhom(printed) }))),
    actionFor(part),
  ]);
  const due = parts.filter(({ prints, isPermitted }) => prints.length === 0 && !isPermitted).map(({ part }) => part);
  // Take the first contiguous range, so that the order covers no batch that is already printed.
  const next = due.filter((part, place) => part === due[0] + place);
  const done = parts.filter(({ prints }) => prints.length > 0).length;
  return card(
    t('letters.all'),
    el('p', t('letters.lead', { done, parts: parts.length, max: maxPrints })),
    next.length > 0 && buttons({ label: t('letters.ask'), run: asking(next[0], next[next.length - 1]) }),
    lines(items),
  );
}

/**
 * @param {string} poll
 * @param {Log} log
 * @param {Show} show
 */
function lostCard(poll, { reprints, maxReprints, permittedLetters }, show) {
  /** @param {number} number */
  const printing = (number) =>
    buttons({
      label: t('lost.print', { number }),
      run: async () => show([await write('ReprintPollLetter', { poll, number })]),
    });
  /** @param {Voter} voter */
  const asking = ({ number }) =>
    buttons({ label: t('lost.ask', { number }), run: () => saveAndRedraw('AskToReprintLetter', { poll, number }) });
  const earlier = reprints.map((printed) => t('lost.line', { number: printed.first, who: byWhom(printed) }));
  return card(
    t('lost.title'),
    el('p', t('lost.lead')),
    permittedLetters.map(printing),
    voterSearch(poll, asking),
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
