// The poll screen: the steps from draft to approval, or otherwise the poll's progress.
/** @import { Child } from '../../parts.js' */
/** @import { LeftOut, PollView, Roll, RollView } from './types.js' */
import {
  buttons,
  card,
  confirmation,
  disclosure,
  download,
  el,
  form,
  formatList,
  link,
  linkButton,
  live,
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

const SHOWN_LINES = 10;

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
 * Shows the progress of the register's check, and redraws the screen at its end.
 * @param {string} poll
 */
function checkProgress(poll) {
  return live(async () => {
    /** @type {RollView} */
    const { roll, checked, isStalled } = await read('ShowVoterRoll', { poll });
    if (roll.isChecked) {
      setTimeout(() => redraw());
      return null;
    }
    return [el('p', t('poll.checking', { checked, all: roll.voters })), isStalled && note('warn', t('poll.stalled'))];
  });
}

/** @param {string} poll */
async function leftOutLines(poll) {
  /** @type {LeftOut[]} */
  const leftOut = await read('ListLeftOut', { poll });
  const remarks = leftOut.map(({ flaw, lines }) => {
    const shown = lines.slice(0, SHOWN_LINES).join(', ') + (lines.length > SHOWN_LINES ? ', …' : '');
    return note('warn', t(`leftOut.${flaw}`), ' ', t('voters.leftOut', { count: lines.length, lines: shown }));
  });
  function run() {
    const rows = leftOut.flatMap(({ flaw, lines }) => lines.map((line) => `${line};${t(`leftOut.${flaw}`)}\r\n`));
    download(`${poll}-left-out.csv`, rows.join(''));
    return null;
  }
  const isShortened = leftOut.some(({ lines }) => lines.length > SHOWN_LINES);
  return [remarks, isShortened && buttons({ label: t('voters.allLeftOut'), run })];
}

/**
 * @param {PollView} view
 * @param {Roll | undefined} roll
 */
async function votersCard({ poll: id, order }, roll) {
  const path = pathInRole('voters', { id });
  if (!roll) {
    return card(
      t('voters.title'),
      el('p', t('poll.noVoters')),
      row(linkButton(path, t('poll.chooseVoters'), { primary: true })),
    );
  }
  const others = !order && row(linkButton(path, t('poll.otherVoters')));
  if (!roll.isChecked) {
    return card(t('voters.title'), await checkProgress(id), others);
  }
  const { voters, addresses, districts, minAge } = roll;
  return card(
    t('voters.title'),
    el(
      'p',
      el('b', t('poll.voters', { voters, addresses, minAge })),
      districts.length > 0 && el('small', formatList(districts)),
    ),
    await leftOutLines(id),
    disclosure(t('poll.lookUp'), voterSearch(id)),
    others,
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
  /** @type {Roll | undefined} */
  const roll = (await read('ShowVoterRoll', { poll: id }))?.roll;
  const { order } = view;
  return [
    order && note('warn', el('b', t('poll.waits')), ' ', link(pathInRole('order', { id: order }), t('poll.toOrder'))),
    questionsCard(view),
    await votersCard(view, roll),
    !order && [roll?.isChecked && approvalCard(id), dropping(id)],
  ];
}
