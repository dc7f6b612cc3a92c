// The poll screen: the steps from draft to approval, or otherwise the poll's progress.
/** @import { Child } from '../../parts.js' */
/** @import { PollView, Roll } from './types.js' */
import {
  card,
  confirmation,
  disclosure,
  el,
  form,
  formatList,
  link,
  linkButton,
  note,
  pathInRole,
  read,
  redraw,
  row,
  saveAndRedraw,
  spread,
} from '../kit/kit.js';
import { writeWithRetries } from '../lists/upload.js';
import { promises, promisesTitle } from '../vote/promises.js';
import { outlineText, phaseBadge, voterSearch } from './parts.js';
import { drawProgress } from './progress.js';
import { t } from './texts.js';

/** @param {PollView} view */
function questionsCard(view) {
  const { poll: id, outline, order } = view;
  return card(
    null,
    spread(el('h2', outline.name), phaseBadge(view)),
    outlineText(outline),
    row(
      linkButton(pathInRole('sample', { id }), t('poll.sample')),
      !order && linkButton(pathInRole('draft', { id }), t('poll.change')),
    ),
  );
}

/**
 * @param {PollView} view
 * @param {Roll | null} roll
 */
function votersCard({ poll: id, order }, roll) {
  const path = pathInRole('voters', { id });
  if (!roll) {
    return card(
      t('voters.title'),
      el('p', t('poll.noVoters')),
      row(linkButton(path, t('poll.chooseVoters'), { primary: true })),
    );
  }
  const { voters, addresses, districts } = roll;
  return card(
    t('voters.title'),
    el(
      'p',
      el('b', t('poll.voters', { voters, addresses })),
      districts.length > 0 && el('small', formatList(districts)),
    ),
    disclosure(t('poll.lookUp'), voterSearch(id)),
    !order && row(linkButton(path, t('poll.otherVoters'))),
  );
}

/** @param {string} poll */
function approvalCard(poll) {
  async function run() {
    await writeWithRetries('ProposePoll', { poll });
    await redraw();
    return null;
  }
  return card(
    promisesTitle(),
    promises(),
    form([el('p', t('poll.thenFixed')), confirmation(t('poll.understood'))], { label: t('poll.propose'), run }),
  );
}

/** @param {string} poll */
function dropping(poll) {
  const run = () => saveAndRedraw('DropPollDraft', { poll }, t('poll.dropped'), pathInRole(''));
  return disclosure(
    t('poll.dropTitle'),
    el('div.danger', form(el('p', t('poll.dropHelp')), { label: t('poll.drop'), run })),
  );
}

/**
 * @param {Record<string, string>} parameters `id` of the poll
 * @returns {Promise<Child>}
 */
export async function drawPoll({ id }) {
  /** @type {PollView} */
  const view = await read('ShowPoll', { poll: id });
  if (view.head) {
    return drawProgress(id);
  }
  const roll = await read('ShowVoterRoll', { poll: id });
  const { order } = view;
  return [
    order && note('warn', el('b', t('poll.waits')), ' ', link(pathInRole('order', { id: order }), t('poll.toOrder'))),
    questionsCard(view),
    votersCard(view, roll),
    !order && [roll && approvalCard(id), dropping(id)],
  ];
}
