// Generates letter codes. They exist only in this browser and on paper; the town receives only their accounts.
/** @import { FormAction } from '../kit/forms.js' */
/** @import { DecisionLetter } from './sheets.js' */
import { el, keyOfCode, newCode, note, selectField, showForPrinting, waitsForColleague, write } from '../kit/kit.js';
import { decisionSheets } from './sheets.js';
import { t } from './texts.js';

/** @typedef {{household: string, parent: string}} Addressee */
/** @typedef {Addressee & {code: string}} LetterWish */

const LETTER_KIND = 'A';

/** @returns {HTMLElement} */
export function languageField() {
  return selectField(t('runs.language'), 'language', { nl: 'Nederlands', en: 'English' });
}

/**
 * The action of a form with a `languageField`.
 * @param {string} label
 * @param {Addressee[]} addressees
 * @param {(wishes: LetterWish[]) => Promise<{letters: (DecisionLetter & Addressee)[]}>} [prepare]
 * @returns {FormAction}
 */
export function printAction(label, addressees, prepare = (letters) => write('PrepareLetters', { letters })) {
  /** @param {Record<string, string>} values */
  async function run({ language }) {
    const codes = new Map();
    const wishes = [];
    for (const { household, parent } of addressees) {
      const code = newCode(LETTER_KIND);
      codes.set(household + parent, code);
      wishes.push({ household, parent, code: (await keyOfCode(code)).account });
    }
    const { letters } = await prepare(wishes);
    const filled = letters.map((letter) => ({
      ...letter,
      code: letter.hasCode ? codes.get(letter.household + letter.parent) : undefined,
    }));
    showForPrinting(
      el('div.screen', note('warn', t('letters.printNow')), waitsForColleague()),
      decisionSheets(filled, language === 'en' ? 'en' : 'nl'),
    );
    return null;
  }
  return { label, run };
}
