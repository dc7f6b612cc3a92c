// One poll: its status, result and verification options. Every number comes from a proof verified in this browser.
/** @import { Child } from '../../parts.js' */
/** @import { ProvenPoll } from '../ballot/relays.js' */
/** @import { Screen } from '../kit/router.js' */
/** @import { Standing } from './standing.js' */
import {
  card,
  disclosure,
  el,
  formatNumber,
  keyFigures,
  note,
  organisationNames,
  problem,
  refuse,
} from '../kit/kit.js';
import { promises, promisesTitle } from '../vote/promises.js';
import { formatShare, questionChart } from './chart.js';
import { budgetOf } from './chart-rows.js';
import { checkYourself } from './check-yourself.js';
import { findRelays } from './relays.js';
import { standingOf, votersOf } from './standing.js';
import { t } from './texts.js';

/**
 * @param {ProvenPoll} poll
 * @param {Standing} standing
 */
function standingWords({ head, terms }, standing) {
  const { opens, closes, minTurnout } = terms;
  const words = t(`poll.${standing}`, { opens, closes, deadline: head.deadline.at, least: minTurnout });
  const toVote = standing === 'OPEN' && el('p', el('a', { href: 'vote.html' }, t('poll.vote')));
  return standing === 'COUNTED' ? el('p.soft', words) : note(standing === 'OPEN' ? 'good' : 'warn', words, toVote);
}

/** @param {ProvenPoll} poll */
function turnoutFigures({ head: { turnout }, terms }) {
  return keyFigures(
    [t('poll.ballots'), formatNumber(turnout)],
    [t('poll.letters'), formatNumber(votersOf(terms))],
    [t('poll.turnout'), formatShare(turnout / votersOf(terms))],
  );
}

/** @param {ProvenPoll} poll */
function annulmentNote({ head: { phase, interventions } }) {
  const { annulment } = interventions;
  const late = phase !== 'ANNULLED' && el('p', t('poll.annulledLate'));
  return annulment && note('bad', t('poll.annulment', annulment), late);
}

/** @param {ProvenPoll} poll */
function cancellations({ head, terms }) {
  const { spares } = terms.credentials;
  return spares > 0 && el('p.soft', t('poll.cancelled', { cancelled: head.interventions.cancelled, spares }));
}

/** @param {ProvenPoll} poll */
function charts(poll) {
  const { head, election } = poll;
  if (!head.result || !election) {
    return null;
  }
  return election.questions.map((question, place) => {
    const { blank, votes } = head.result.questions[place];
    return questionChart(question, question.blank ? [blank, ...votes] : votes, head.turnout, budgetOf(poll, place));
  });
}

/** @param {ProvenPoll} poll */
function origin({ terms, proof }) {
  return card(
    t('origin.title'),
    el('p', t('origin.organiser', { name: organisationNames([terms.organiser]) })),
    el('p', t('origin.trustees', { names: organisationNames(terms.trustees), threshold: terms.threshold })),
    el('p', t('origin.proved', { names: organisationNames(proof.signers), time: proof.time })),
    proof.recoveries.map(({ height }) => note('warn', t('origin.recovery', { height }))),
    disclosure(promisesTitle(), promises(terms)),
  );
}

/**
 * @param {string} id
 * @param {AbortSignal} signal
 * @returns {Promise<Child>}
 */
async function drawProven(id, signal) {
  const relays = await findRelays();
  const poll = await relays.provePoll(id);
  if (!poll) {
    refuse('NoPollHere');
  }
  const { terms, election } = poll;
  const { name, description } = election ?? terms;
  const standing = await standingOf(relays, poll);
  const hasRecord = election && standing !== 'SOON' && standing !== 'WITHDRAWN';
  return [
    card(
      name,
      description && el('p', description),
      annulmentNote(poll),
      hasRecord && turnoutFigures(poll),
      standingWords(poll, standing),
      hasRecord && cancellations(poll),
    ),
    charts(poll),
    hasRecord && checkYourself(poll, relays.url, signal),
    origin(poll),
  ];
}

/** @type {Screen['draw']} */
export function drawPoll({ id = '' }, signal) {
  return drawProven(id, signal).catch((error) => {
    if (error.reason === 'BAD_PROOF') {
      return note('bad', t('poll.unproven'));
    }
    return error.recovery ? problem(error) : Promise.reject(error);
  });
}
