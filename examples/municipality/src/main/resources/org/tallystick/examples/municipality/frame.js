// What stands around every screen: the header with its navigation, the title, and the footer.
/** @import { Content, Role, Screen } from './types.js' */
import { el, fill, note } from '../parts.js';
import { town } from './common/state.js';
import { find } from './common/widgets.js';
import { t } from './texts/texts.js';

/**
 * @typedef {object} Page
 * @property {string} roleId the first part of the address
 * @property {Role} role
 * @property {Screen} screen
 * @property {boolean} gated whether the role's gate chose the screen, which hides the navigation
 * @property {Content} content
 */

const header = find(document, 'header');
const main = find(document, 'main');
const footer = find(document, 'footer');

/** Tells screen readers that the content is about to change. */
export function showBusy() {
  main.ariaBusy = 'true';
}

/**
 * Replaces the whole page, and moves the keyboard's focus to its first field or else to its title.
 * @param {Page} page
 * @param {Content} message good news to show above the content
 */
export function showPage(page, message) {
  document.body.className = page.roleId;
  document.title = `${page.screen.title} – ${town.name}`;
  fill(header, skipLink(), topBar(page.role), !page.gated && navigation(page));
  fill(footer, town.help && el('p', t('frame.needHelp', { help: town.help })), el('p', t('frame.trial')));

  const title = el('h1', { tabindex: -1 }, page.screen.title);
  const alert = message ? el('div', { role: 'alert' }, note('good', message)) : null;
  fill(main, title, alert, page.content);
  find(main, '[autofocus]', title).focus();
  scrollTo(0, 0);
  main.ariaBusy = null;
}

function skipLink() {
  /** @param {Event} event */
  const skip = (event) => {
    event.preventDefault();
    main.focus();
  };
  return el('a.skip', { href: '#/', onclick: skip }, t('frame.skip'));
}

/** @param {Role} role */
function topBar(role) {
  const logo = el('img', { src: '../icon.svg', alt: '' });
  const brand = el('span.brand', logo, el('span', town.name, el('small', role.name())));
  return el('div.top', brand, languageButton());
}

function languageButton() {
  const other = t('locale.otherLanguage');
  const switchLanguage = () => {
    localStorage.setItem('language', other);
    location.reload();
  };
  return el('button', { lang: other, onclick: switchLanguage }, t('locale.otherLanguageName'));
}

/** @param {Page} page */
function navigation({ roleId, role, screen: current }) {
  const tabs = Object.entries(role.screens)
    .filter(([, screen]) => screen.tab)
    .map(([path, screen]) =>
      el('a', { href: `#/${roleId}/${path}`, 'aria-current': screen === current && 'page' }, screen.tab),
    );
  return tabs.length > 0 && el('nav', tabs);
}
