// The officer's home screen: the statistics and status of each scheme.
/** @import { Child } from '../../parts.js' */
/** @import { ListedScheme, Plan } from '../common/town.js' */
import { listSchemes } from '../common/town.js';
import { schemeCharts } from '../figures/charts.js';
import { badge, disclosure, el, facts, formatMoney, linkButton, pathTo, row, spread } from '../kit/kit.js';
import { describeRules } from './rules.js';
import { t } from './texts.js';

/** @returns {Promise<Child>} */
export async function drawSchemes() {
  const schemes = await listSchemes();
  const running = schemes.filter(({ hasEnded }) => !hasEnded);
  const ended = schemes.filter(({ hasEnded }) => hasEnded);
  return [
    running.length > 0 ? tiles(running) : el('p.lead', t('schemes.none')),
    row(linkButton('office/new-scheme', t('newScheme.title'), { primary: running.length === 0 })),
    running.length > 0 && (await schemeCharts(mostGranted(running))),
    ended.length > 0 && disclosure(t('schemes.earlier', { count: ended.length }), tiles(ended)),
  ];
}

/** @param {ListedScheme[]} schemes at least one */
function mostGranted(schemes) {
  return schemes.toSorted((first, next) => (next.plan?.totals.granted ?? 0) - (first.plan?.totals.granted ?? 0))[0];
}

/** @param {ListedScheme} listed */
function chartsLink({ scheme }) {
  return linkButton(pathTo('office/figures', { scheme: scheme.name }), t('schemes.charts'));
}

/** @param {ListedScheme[]} schemes */
function tiles(schemes) {
  return el(
    'div.scheme-tiles',
    schemes.map((listed) => schemeCard(listed, row(!listed.hasEnded && actions(listed), chartsLink(listed)))),
  );
}

/** @param {ListedScheme} listed */
function actions({ scheme }) {
  return [
    linkButton(pathTo('office/list', { scheme: scheme.name }), t('schemes.upload'), { primary: true }),
    linkButton(pathTo('office/scheme', { name: scheme.name }), t('schemes.change')),
  ];
}

/**
 * @param {ListedScheme} listed
 * @param {Child} [below]
 * @returns {HTMLElement}
 */
export function schemeCard(listed, below) {
  const { offer, first, last, hasEnded } = listed;
  const { terms, totals } = /** @type {Plan} */ (listed.plan);
  const spent = totals.paid - totals.refunded;
  const unused = totals.granted - spent - totals.reserved;
  return el(
    'section.scheme',
    spread(el('h2', offer.title), stateBadge(listed)),
    el('progress', { value: spent, max: totals.granted || 1, 'aria-label': t('schemes.spent') }),
    facts(
      [t('schemes.budget'), formatMoney(terms.budget)],
      [t('schemes.granted'), formatMoney(totals.granted)],
      [t('schemes.spent'), formatMoney(spent)],
      [t('schemes.requested'), formatMoney(totals.reserved)],
      [hasEnded ? t('schemes.lapsed') : t('schemes.unused'), el('b', formatMoney(unused))],
    ),
    el('p', el('small', describeRules(offer, first, last))),
    below,
  );
}

/** @param {ListedScheme} listed */
function stateBadge({ hasEnded, state }) {
  if (hasEnded) {
    return badge('bad', t('schemes.ended'));
  }
  return state === 'ACTIVE' ? badge('good', t('schemes.running')) : badge('warn', t('schemes.stopped'));
}
