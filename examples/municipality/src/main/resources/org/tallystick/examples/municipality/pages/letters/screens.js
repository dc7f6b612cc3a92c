// The screens that this folder adds to a role, and its part of an officer's screen of a family.
/** @import { Child } from '../../parts.js' */
/** @import { Screen } from '../kit/router.js' */
import {
  badge,
  buttons,
  card,
  confirmation,
  el,
  form,
  formatList,
  lines,
  read,
  saveAndRedraw,
  write,
} from '../kit/kit.js';
import { drawLetters, drawRuns } from './runs.js';
import { t } from './texts.js';
import './fields.js';

/** @typedef {{parent: string, name: string, seenBy: {name: string}[], used?: string, isBlocked: boolean}} ParentLetter */

/** @type {Record<string, Screen>} */
export const office = { letters: { tab: t('letters.title'), title: t('letters.title'), draw: drawLetters } };

/** @type {Record<string, Screen>} */
export const audit = { letters: { tab: t('letters.title'), title: t('letters.title'), draw: drawRuns } };

/**
 * What has become of each parent's letter.
 * @param {{id: string}} family
 * @returns {Promise<Child>}
 */
export async function familyPart({ id }) {
  /** @type {ParentLetter[]} */
  const letters = await read('LettersOf', { household: id });
  return card(
    t('parents.title'),
    lines(letters.map((parent) => parentLine(id, parent))),
    buttons({ label: t('parents.print'), run: () => saveAndRedraw('PrepareLetters', { households: [id] }) }),
  );
}

/**
 * @param {string} household
 * @param {ParentLetter} letter
 */
function parentLine(household, { parent, name, seenBy, used, isBlocked }) {
  async function replace() {
    await write('BlockLetter', { household, parent });
    await saveAndRedraw('ReplaceLetter', { household, parent });
  }
  const actions = [
    { label: t('parents.replace'), run: replace },
    { label: t('parents.block'), run: () => saveAndRedraw('BlockLetter', { household, parent }) },
  ];
  const names = formatList(seenBy.map((officer) => officer.name));
  return [
    el('b', name),
    ' ',
    isBlocked && badge('bad', t('parents.blocked')),
    el('small', names ? t('parents.seenBy', { names }) : t('parents.notPrinted')),
    el('small', used ? t('parents.used', { at: used }) : t('parents.unused')),
    el('details', el('summary', t('parents.lost')), form(confirmation(t('parents.sure')), ...actions)),
  ];
}
