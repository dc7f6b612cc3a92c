// Staff sign-in support for an application's pages. The sign-in flow itself runs in sign-in.html.
import { card, currentSignIn, el, sharedSignInBar } from '../../parts.js';
import { SIGN_IN_PAGE, wishToSignIn } from './sign-in/tab.js';
import { t } from './sign-in/texts.js';

/** @type {HTMLElement | undefined} */
let bar;

/**
 * The staff member signed in on this browser, with the key for their requests.
 * @returns {ReturnType<typeof currentSignIn>} undefined if nobody is, or if the sign-in has ended
 */
export function staffSignIn() {
  return currentSignIn();
}

/**
 * The card that staff screens show to a visitor who is not signed in. Sign-in returns to the same URL.
 * @returns {HTMLElement}
 */
export function signInCard() {
  const onclick = () => {
    wishToSignIn(location.hash);
    location.assign(SIGN_IN_PAGE);
  };
  return card(null, el('p', t('card.hint')), el('button.primary', { onclick }, t('signIn')));
}

/**
 * Returns the header bar with the current user, a block explorer link, session renewal and sign-out. It is a singleton
 * element, and is empty while signed out.
 * @returns {HTMLElement}
 */
export function signInBar() {
  bar ??= sharedSignInBar(el('a', { href: new URL('../..', import.meta.url).href }, t('toLedger')));
  return bar;
}
