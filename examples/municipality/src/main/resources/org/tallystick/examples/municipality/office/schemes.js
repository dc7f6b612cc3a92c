// The officer's first screen: the work that waits, and the figures and state of each scheme.
/** @import { Content, Requests, Scheme, SchemeState, SchemeTotals, Shop } from '../types.js' */
import { el, facts, link, note } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { formatEuros } from '../common/amounts.js';
import { formatDay, formatLastDay } from '../common/format.js';
import { buttons, confirmation, form } from '../common/forms.js';
import { ask } from '../common/server.js';
import { schemeOf } from '../common/state.js';
import { badge, disclosure, linkButton, primaryLinkButton, row, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { describeRules } from './rules.js';

/** @returns {Promise<Content>} */
export async function drawSchemes() {
  const [totals, inbox, shops] = await Promise.all([ask('totals'), ask('inbox'), ask('shops')]);
  return [
    waitingWork(inbox, shops),
    el('div.tiles', totals.map(schemeCard)),
    row(linkButton('office/new', t('newScheme.title'))),
  ];
}

/**
 * @param {Requests} inbox
 * @param {Shop[]} shops
 */
function waitingWork({ claims, questions }, shops) {
  const newShops = shops.filter((shop) => !shop.known);
  const links = [
    { path: 'office/inbox', kind: t('schemes.waitingClaims'), count: claims.length },
    { path: 'office/inbox', kind: t('schemes.waitingQuestions'), count: questions.length },
    { path: 'office/shops', kind: t('schemes.waitingShops'), count: newShops.length },
  ]
    .filter(({ count }) => count > 0)
    .map(({ path, kind, count }, index) => [index > 0 && ', ', link(path, `${kind} (${count})`)]);
  return links.length > 0 && note('warn', t('schemes.waiting'), links);
}

/** @param {SchemeTotals} totals */
function schemeCard(totals) {
  const scheme = schemeOf(totals.scheme);
  const { offer, terms, ended } = scheme;
  const spent = totals.paid - totals.refunded;
  return el(
    'section.sums',
    spread(el('h2', offer.title), stateBadge(scheme)),
    el('progress', { value: spent, max: totals.granted || 1, 'aria-label': t('schemes.spent') }),
    facts(
      [t('schemes.budget'), formatEuros(terms.total * terms.cents)],
      [t('common.granted'), formatEuros(totals.granted)],
      [t('schemes.spent'), formatEuros(spent)],
      [t('schemes.requested'), formatEuros(totals.reserved)],
      [ended ? t('common.lapsed') : t('schemes.unused'), el('b', formatEuros(totals.left + totals.lapsed))],
    ),
    el('p', el('small', describeRules(offer, formatDay(terms.from), formatLastDay(scheme)))),
    !ended && [
      row(primaryLinkButton(`office/list?scheme=${totals.scheme.name}`, t('upload.title'))),
      stateControls(scheme),
    ],
  );
}

/** @param {Scheme} scheme */
function stateBadge({ ended, state }) {
  if (ended) {
    return badge('bad', t('schemes.ended'));
  }
  return state === 'ACTIVE' ? badge('good', t('schemes.running')) : badge('warn', t('schemes.stopped'));
}

/**
 * A scheme can be ended for good only after it has been stopped.
 * @param {Scheme} scheme
 */
function stateControls({ scheme, state }) {
  /** @param {SchemeState} next */
  const setState = (next) => saveAndRedraw('setState', { scheme, state: next });
  if (state === 'ACTIVE') {
    return disclosure(t('schemes.stop'), buttons({ label: t('schemes.stopForNow'), run: () => setState('PAUSED') }));
  }
  return disclosure(
    t('schemes.resumeOrEnd'),
    buttons({ label: t('schemes.resume'), run: () => setState('ACTIVE') }),
    form(confirmation(t('schemes.confirmEnd')), { label: t('schemes.end'), run: () => setState('CLOSED') }),
  );
}
