// Previews a draft's ballot as a voter will see it. Nothing is submitted.
/** @import { Child } from '../../parts.js' */
/** @import { PollView } from './types.js' */
import { buttons, el, note, read } from '../kit/kit.js';
import { ballotForm, questionsOf } from '../vote/ballot-form.js';
import { backToPoll } from './parts.js';
import { t } from './texts.js';

/**
 * @param {Record<string, string>} parameters `id` of the poll
 * @returns {Promise<Child>}
 */
export async function drawSample({ id }) {
  /** @type {PollView} */
  const { outline } = await read('ShowPoll', { poll: id });
  const ballot = ballotForm(questionsOf(outline));
  const tryIt = () => ballot.check() && note('good', t('sample.valid'));
  return [
    backToPoll(id, outline.name),
    el(
      'div.poll-sample',
      note('warn', t('sample.isSample')),
      el('h2', outline.name),
      outline.description && el('p', outline.description),
      ballot.element,
      buttons({ label: t('sample.try'), run: tryIt }),
    ),
  ];
}
