// The ballot screen: the questions, and a single button that encrypts and submits.
import { disclosure, el, note } from '../../js/page/elements.js';
import { ballotForm, questionsOf } from './ballot-form.js';
import { promises, promisesTitle } from './promises.js';
import { t } from './texts.js';

/** @import { Vote } from '../ballot/maker.js' */
/** @import { ProvenPoll } from '../ballot/relays.js' */
/** @import { VoteScreen } from './frame.js' */

/**
 * @param {Required<ProvenPoll>} poll
 * @param {(votes: Vote[]) => void} vote
 * @param {() => void} finish
 * @returns {VoteScreen}
 */
export function ballotScreen({ head, terms, election }, vote, finish) {
  // Uses the wording that the ballot is bound to. Only the amounts come from the terms.
  const withAmounts = questionsOf(terms);
  const questions = election.questions.map((question, place) => ({ ...withAmounts[place], blank: false, ...question }));
  /** @type {ReturnType<typeof ballotForm> | undefined} */
  let drawn;
  return () => {
    const form = ballotForm(questions, drawn?.votes());
    drawn = form;
    // No <form>: pressing Enter on an answer must not cast an irrevocable vote.
    const send = el('button.primary', { onclick: () => form.check() && vote(form.votes()) }, t('ballot.send'));
    const content = [
      election.description && el('p', election.description),
      el('p.soft', t('ballot.until', { closes: head.deadline.at })),
      form.element,
      disclosure(promisesTitle(), promises(terms)),
      note('warn', el('b', t('ballot.final')), ' ', t('ballot.alone')),
      el('div.row', send),
      el('div.row', el('button', { onclick: finish }, t('ballot.stop'))),
    ];
    return { title: election.name, content };
  };
}
