// The screens that this feature contributes to a role, and its section of the officer's family screen.
/** @import { Child } from '../../parts.js' */
/** @import { Screen } from '../kit/router.js' */
import { badge, card, confirmation, el, form, formatList, lines, read, saveAndRedraw, write } from '../kit/kit.js';
import { languageField, printAction } from './printing.js';
import { drawLetters, drawRuns } from './runs.js';
import { t } from './texts.js';
import './fields.js';

/** @typedef {{parent: string, name: string, seenBy: {name: string}[], used?: string, isBlocked: boolean}} ParentLetter */

/** @type {Record<string, Screen>} */
export const office = { letters: { tab: t('letters.title'), title: t('letters.title'), draw: drawLetters } };

/** @type {Record<string, Screen>} */
export const audit = { letters: { tab: t('letters.title'), title: t('letters.title'), draw: drawRuns } };

/**
 * The status of each parent's letter.
 * @param {{id: string}} family
 * @returns {Promise<Child>}
 */
export async function familyPart({ id }) {
  /** @type {ParentLetter[]} */
  const letters = await read('LettersOf', { household: id });
  return card(
    t('parents.title'),
    lines(letters.map((parent) => parentLine(id, parent))),
    form(
      languageField(),
      printAction(
        t('parents.print'),
        letters.map(({ parent }) => ({ household: id, parent })),
      ),
    ),
  );
}

/**
 * @param {string} household
 * @param {ParentLetter} letter
 */
function parentLine(household, { parent, name, seenBy, used, isBlocked }) {
  /** @param {object[]} wishes */
  async function replace([wish]) {
    await write('BlockLetter', { household, parent });
    return write('ReplaceLetter', wish);
  }
  const actions = [
    printAction(t('parents.replace'), [{ household, parent }], replace),
    { label: t('parents.block'), run: () => saveAndRedraw('BlockLetter', { household, parent }) },
  ];
  const names = formatList(seenBy.map((officer) => officer.name));
  return [
    el('b', name),
    ' ',
    isBlocked && badge('bad', t('parents.blocked')),
    el('small', names ? t('parents.seenBy', { names }) : t('parents.notPrinted')),
    el('small', used ? t('parents.used', { at: used }) : t('parents.unused')),
    el(
      'details',
      el('summary', t('parents.lost')),
      form([confirmation(t('parents.sure')), languageField()], ...actions),
    ),
  ];
}
