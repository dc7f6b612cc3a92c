// The demo identity provider: its user picker and one-click sign-in links.
import { card, el, lines, note } from '../../../parts.js';
import { Key } from '../../../tallystick.js';
import { clientFor, read } from '../operations.js';
import { spread } from '../widgets.js';
import { SIGN_IN_PAGE } from './tab.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */

/**
 * Returns the demo users; empty with a real provider.
 * @returns {Promise<{name: string, groups: string[]}[]>}
 */
export async function listDemoUsers() {
  const { address } = await read('BeginSignIn', { anew: false }, await clientFor(await Key.generate()));
  const provider = new URL(address);
  const request = new URLSearchParams(provider.searchParams.has('demo') ? provider.hash.slice(1) : '');
  const groups = request.getAll('groups');
  return request.getAll('person').map((name, index) => ({ name, groups: groups[index].split(', ') }));
}

/**
 * A link that signs in as a demo user, replacing any current session.
 * @param {string} who a name, or a group for its first member
 * @param {string} back the fragment of the address to go to afterwards
 * @param {string} [pages] the address of another node's pages, which ends with `/app/`
 * @returns {string}
 */
export function demoSignInLink(who, back, pages) {
  return `${pages ? new URL('kit/sign-in.html', pages) : SIGN_IN_PAGE}#${new URLSearchParams({ as: who, back })}`;
}

/**
 * @param {URLSearchParams} request has the state, and each person with their groups
 * @returns {Child}
 */
export function demoUserPicker(request) {
  const state = request.get('state') ?? '';
  /** @param {Record<string, string>} response */
  const respondWith = (response) => () =>
    location.replace(`${SIGN_IN_PAGE}?${new URLSearchParams({ ...response, state })}`);
  const groups = request.getAll('groups');
  const persons = request.getAll('person').map((name, index) => {
    const choice = { onclick: respondWith({ code: name }), 'aria-label': t('demo.as', { name }) };
    return spread([el('strong', name), el('small', groups[index])], el('button.primary', choice, t('signIn')));
  });
  return [
    note('warn', t('demo.warning')),
    card(t('demo.choose'), lines(persons)),
    el('button', { onclick: respondWith({ error: 'access_denied' }) }, t('cancel')),
  ];
}
