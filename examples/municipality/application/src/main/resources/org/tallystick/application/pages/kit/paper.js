// Letters, cards and coupons. On paper, paper.css hides the frame and everything with the class `screen`.
import { el, facts } from '../../parts.js';
import { documentLogo } from './brand.js';
import { refuse } from './errors.js';
import { redraw } from './router.js';
import { t } from './texts.js';
import { codeBlock, find, showStep } from './widgets.js';

/** @import { Child } from '../../parts.js' */

/**
 * @typedef {object} Letter
 * @property {string[]} sender the name of the organisation, and then its address
 * @property {string[]} recipient at most six lines fit the window of an envelope
 * @property {Child[][]} [references] each `[name, value]`, such as the date; printed next to the window
 * @property {string} subject
 * @property {string} [language] of the letter, if that is not the reader's
 * @property {boolean} [isThirdParty] whether the sender is another organisation, so that the logo is omitted
 */

/**
 * An A4 letter, with the address positioned for a window envelope. Each letter starts on a new sheet.
 * @param {Letter} heading
 * @param {...Child} body
 * @returns {HTMLElement}
 */
export function letter({ sender, recipient, references = [], subject, language, isThirdParty }, ...body) {
  /** @param {string[]} texts */
  const asLines = (texts) => texts.map((text) => el('div', text));
  return el(
    'article.letter',
    { lang: language },
    !isThirdParty && documentLogo(),
    el('div.sender', asLines(sender)),
    el('div.heading', el('address', asLines(recipient)), references.length > 0 && facts(...references)),
    el('h2', subject),
    body,
  );
}

/**
 * A framed code next to its QR code. In a letter it must follow the heading, so that the envelope window does not
 * reveal it.
 * @param {Child} caption
 * @param {string} code
 * @param {SVGElement} picture from `qrCode` or `qrCodes`
 * @returns {HTMLElement}
 */
export function codeBox(caption, code, picture) {
  return el('div.code-box', picture, el('div', caption, codeBlock(code)));
}

/**
 * A card, PIN or coupon to cut out.
 * @param {Child} heading
 * @param {...Child} body
 * @returns {HTMLElement}
 */
export function ticket(heading, ...body) {
  return el('section.ticket', documentLogo(), el('h2', heading), body);
}

/**
 * The button that prints the page.
 * @param {...Child} beside further buttons or links
 * @returns {HTMLElement}
 */
export function printBar(...beside) {
  return el('div.row.screen', el('button.primary', { onclick: () => print() }, t('paper.print')), beside);
}

/**
 * Replaces the current screen with printable content. It has no URL, because it may contain secret codes.
 * @param {...Child} paper
 */
export function showForPrinting(...paper) {
  const back = el('button', { onclick: () => redraw() }, t('common.back'));
  showStep(find(document, 'main'), el('h1', t('paper.title')), printBar(back), paper);
}

/**
 * A letter from the print service's files, as `PostalLetter.java`.
 * @typedef {object} PostalLetter
 * @property {string} template
 * @property {string[]} recipient
 * @property {'en' | 'nl'} [language]
 * @property {any} values
 * @property {string[]} codes
 */

/** @typedef {(letter: Required<PostalLetter>) => Child | Promise<Child>} LetterTemplate */

/** @type {Map<string, LetterTemplate>} */
const templates = new Map();

/**
 * Registers the layout of the letters with a template name. It runs offline, at the print station, and must print the
 * letter's own `recipient`.
 * @param {string} name
 * @param {LetterTemplate} template
 */
export function defineLetterTemplate(name, template) {
  templates.set(name, template);
}

/**
 * @param {PostalLetter} postal
 * @param {'en' | 'nl'} language for a letter that has none
 * @returns {Promise<Child>}
 * @throws UnknownTemplate
 */
export async function renderLetter(postal, language) {
  const template = templates.get(postal.template) ?? refuse('UnknownTemplate');
  return template({ ...postal, language: postal.language ?? language });
}
