// Shows an approver the full content of a proposal, decoded from the call data.
/** @import { Terms } from './types.js' */
import {
  defineFieldFormats,
  disclosure,
  el,
  formatDay,
  formatNumber,
  link,
  organisationNames,
  pathTo,
} from '../kit/kit.js';
import { defineCallSentences, omitTotalsOf } from '../kit/oversight.js';
import { promises, promisesTitle } from '../vote/promises.js';
import { town } from '../common/town.js';
import { votersOf } from '../results/standing.js';
import { outlineText } from './parts.js';
import { t } from './texts.js';

const SHOWN_ID_LENGTH = 8;

/**
 * @param {Terms} decoded whose numbers are strings
 * @returns {Terms}
 */
function withNumbers(decoded) {
  return {
    ...decoded,
    questions: decoded.questions.map((question) => ({
      ...question,
      min: Number(question.min),
      max: Number(question.max),
    })),
    options: decoded.options.map((option) => ({ ...option, question: Number(option.question) })),
    minTurnout: Number(decoded.minTurnout),
    threshold: Number(decoded.threshold),
    credentials: { size: Number(decoded.credentials.size), spares: Number(decoded.credentials.spares) },
  };
}

/** @param {{terms: Terms}} call */
function describeProposal(call) {
  const terms = withNumbers(call.terms);
  const trustees = t('proposal.trustees', { threshold: terms.threshold, names: organisationNames(terms.trustees) });
  const document = el(
    'div',
    outlineText(
      terms,
      [t('progress.voters'), formatNumber(votersOf(terms))],
      [t('proposal.spares'), formatNumber(terms.credentials.spares)],
      [t('trustees.title'), trustees],
    ),
    town.subjects.includes('POLLS') && el('p', link(pathTo('polls/poll', { id: terms.poll }), t('proposal.look'))),
    disclosure(promisesTitle(), promises(terms)),
  );
  return { name: terms.name, what: t('proposal.proposes'), document };
}

defineCallSentences({ 'poll.Propose': describeProposal });
omitTotalsOf('poll.Propose');
defineFieldFormats({ 'VoterRoll.firstDay': formatDay, 'VoterRoll.poll': (id) => id.slice(0, SHOWN_ID_LENGTH) });
