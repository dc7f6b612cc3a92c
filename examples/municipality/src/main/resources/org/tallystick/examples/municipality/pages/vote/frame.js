// The layout of vote.html. It does not use the application kit's frame, which depends on storage and sign-in.
import { el, fill, note } from '../../js/page/elements.js';
import { logo, statementLinks } from '../kit/brand.js';
import { otherLanguage, shownLanguage, switchLanguage, t } from './texts.js';

/** @import { Child } from '../../js/page/elements.js' */

/** @typedef {() => {title: string, content: Child}} VoteScreen it is drawn again when the language changes */

/** @param {'header' | 'main' | 'footer'} name */
const part = (name) => document.getElementsByTagName(name)[0];

/** The live region must exist before it has text, or screen readers would not announce it. */
const warning = el('div.idle', { role: 'alert' });

/**
 * Replaces the entire page and focuses its error summary or heading. The tab title stays generic, because browser history stores it.
 * @param {VoteScreen} screen
 */
export function show(screen) {
  const { title, content } = screen();
  const inOtherLanguage = () => {
    switchLanguage();
    show(screen);
  };
  document.documentElement.lang = shownLanguage();
  document.title = t('page.name');
  const brand = el('span.brand', logo(), t('page.name'));
  const language = el('button', { lang: otherLanguage(), onclick: inOtherLanguage }, t('page.otherLanguage'));
  fill(part('header'), el('div.top', brand, language));
  fill(part('footer'), el('p', t('page.keepsNothing')), statementLinks({ chosen: shownLanguage() }), warning);
  const heading = el('h1', { tabindex: -1 }, title);
  fill(part('main'), heading, content);
  /** @type {HTMLElement} */ (part('main').querySelector('.error-summary') ?? heading).focus();
  scrollTo(0, 0);
}

/** @param {boolean} isShown */
export function showIdleWarning(isShown) {
  // Any click dismisses the warning. The button must not take focus: that would dismiss it early, and the click would
  // hit an answer.
  const stay = el('button.primary', { onmousedown: (event) => event.preventDefault() }, t('idle.stay'));
  fill(warning, isShown && note('warn', el('p', t('idle.warning')), stay));
}
