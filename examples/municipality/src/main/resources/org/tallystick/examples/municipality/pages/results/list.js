// All polls on the ledger. A relay lists them; everything else comes from proofs.
/** @import { Child } from '../../parts.js' */
/** @import { ProvenPoll, Relays } from '../ballot/relays.js' */
import { badge, card, el, link, note, pathTo, spread } from '../kit/kit.js';
import { findRelays } from './relays.js';
import { standingOf, toneOf, votersOf } from './standing.js';
import { t } from './texts.js';

const MAX_POLLS = 400;
const POLLS_AT_ONCE = 8;

/**
 * @param {Relays} relays
 * @param {string[]} ids
 * @returns {Promise<ProvenPoll[]>} those that can be proved, the latest first
 */
async function proveAll(relays, ids) {
  const polls = [];
  for (let from = 0; from < ids.length; from += POLLS_AT_ONCE) {
    const some = ids.slice(from, from + POLLS_AT_ONCE).map((id) => relays.provePoll(id).catch(() => undefined));
    polls.push(...(await Promise.all(some)).flatMap((poll) => poll ?? []));
  }
  return polls.sort((first, second) => Date.parse(second.terms.closes) - Date.parse(first.terms.closes));
}

/**
 * @param {Relays} relays
 * @param {ProvenPoll} poll
 */
async function pollCard(relays, poll) {
  const { head, terms } = poll;
  const standing = head.interventions.annulment ? 'ANNULLED' : await standingOf(relays, poll);
  const title = el('h2', link(pathTo('results/poll', { id: head.poll }), terms.name));
  return card(
    null,
    spread(title, badge(toneOf(standing), t(`standing.${standing}`))),
    el('p.soft', t('list.period', { opens: terms.opens, closes: terms.closes })),
    head.turnout > 0 && el('p', t('list.turnout', { count: head.turnout, size: votersOf(terms) })),
  );
}

/** @returns {Promise<Child>} */
export async function drawList() {
  const relays = await findRelays();
  const ids = await relays.listPolls();
  const polls = await proveAll(relays, ids.slice(0, MAX_POLLS));
  const missing = ids.length - polls.length;
  return [
    el('p.lead', t(ids.length > 0 ? 'list.lead' : 'list.none')),
    missing > 0 && note('warn', t('list.missing', { count: missing })),
    await Promise.all(polls.map((poll) => pollCard(relays, poll))),
  ];
}
