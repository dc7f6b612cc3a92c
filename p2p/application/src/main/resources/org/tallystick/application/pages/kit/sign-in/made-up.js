// The page of the made-up provider: the visitor picks a person.
import { card, el, lines, note } from '../../../parts.js';
import { spread } from '../widgets.js';
import { SIGN_IN_PAGE } from './tab.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */

/**
 * @param {URLSearchParams} request has the state, and each person with their groups
 * @returns {Child}
 */
export function madeUpPersons(request) {
  const state = request.get('state') ?? '';
  /** @param {Record<string, string>} answer */
  const answerWith = (answer) => () => location.replace(`${SIGN_IN_PAGE}?${new URLSearchParams({ ...answer, state })}`);
  const groups = request.getAll('groups');
  const persons = request.getAll('person').map((name, index) => {
    const choice = { onclick: answerWith({ code: name }), 'aria-label': t('madeUp.as', { name }) };
    return spread([el('strong', name), el('small', groups[index])], el('button.primary', choice, t('signIn')));
  });
  return [
    note('warn', t('madeUp.warning')),
    card(t('madeUp.choose'), lines(persons)),
    el('button', { onclick: answerWith({ error: 'access_denied' }) }, t('cancel')),
  ];
}
