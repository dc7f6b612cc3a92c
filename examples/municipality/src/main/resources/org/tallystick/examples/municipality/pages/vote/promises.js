// A poll's guarantees and limitations. Voters, officers and the public see the same text.
import { el } from '../../js/page/elements.js';
import { t } from './texts.js';

const PROMISED = /** @type {const} */ (['secret', 'counted', 'right', 'open']);
const NOT_PROMISED = /** @type {const} */ (['pressure', 'device', 'registrar', 'forEver', 'few']);

/**
 * Two lists with level 3 headings, for a card or a disclosure.
 * @param {{trustees: unknown[], threshold: number, minTurnout: number}} [terms] a poll's terms, to quote its numbers
 * @returns {HTMLElement}
 */
export function promises(terms) {
  const promised = PROMISED.map((key) => el('li', el('b', t(`promised.${key}`)), ' ', t(`promisedWhy.${key}`)));
  const limits = NOT_PROMISED.map((key) => el('li', el('b', t(`limit.${key}`)), ' ', t(`limitWhy.${key}`)));
  const figures = terms && { count: terms.trustees.length, threshold: terms.threshold, least: terms.minTurnout };
  return el(
    'div.promises',
    el('h3', t('promises.promised')),
    el('ul', promised),
    figures && el('p', t('promises.figures', figures)),
    el('h3', t('promises.notPromised')),
    el('ul', limits),
    el('p', t('promises.noElection')),
  );
}

/** The heading to show above `promises`. */
export function promisesTitle() {
  return t('promises.title');
}
