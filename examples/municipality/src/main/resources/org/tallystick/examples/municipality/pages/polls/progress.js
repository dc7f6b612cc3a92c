// A proposed poll: its trustees, its turnout count and the status of its voter list.
/** @import { Child } from '../../parts.js' */
/** @import { Progress, Trustee } from './types.js' */
import { confirmationBadge } from '../families/erasures.js';
import {
  badge,
  buttons,
  card,
  confirmation,
  disclosure,
  download,
  el,
  form,
  formatNumber,
  fromBase64,
  inputField,
  keyFigures,
  lines,
  linkButton,
  live,
  note,
  organisationName,
  pathInRole,
  pathTo,
  read,
  row,
  saveAndRedraw,
  spread,
} from '../kit/kit.js';
import { votersOf } from '../results/standing.js';
import { promises, promisesTitle } from '../vote/promises.js';
import { outlineText, phaseBadge } from './parts.js';
import { t } from './texts.js';

const PREPARING = ['PROPOSED', 'CEREMONY', 'KEYED'];
const WITH_TURNOUT = ['OPEN', 'CLOSED', 'COUNTED', 'VOID', 'ANNULLED'];
const CAN_BE_ANNULLED = ['OPEN', 'CLOSED', 'COUNTED'];

/** Short enough for the contract's 500 bytes in any European language. */
const MAX_REASON = 240;
const KEY_STEPS = ['CERTIFICATE', 'PROMISE', 'POLYNOMIAL', 'VERIFICATION_KEY'];

/** @param {Progress} progress */
function awaitsFirstDay({ terms, head, now }) {
  return head.phase === 'OPEN' && Date.parse(now) < Date.parse(terms.opens);
}

/** @param {Progress} progress */
function turnoutFigures({ terms, head }) {
  const size = votersOf(terms);
  return keyFigures(
    [t('progress.votes'), formatNumber(head.turnout)],
    [t('progress.voters'), formatNumber(size)],
    [t('progress.turnout'), `${formatNumber(Math.floor((100 * head.turnout) / size))}%`],
  );
}

/** @param {Progress} progress */
function mailingLines({ terms, head, mailing: { voters, letters } }) {
  const { cancelled } = head.interventions;
  return [
    el('p', t('progress.letters', { letters, voters: votersOf(terms) })),
    voters > letters && el('p', t('progress.skipped', { skipped: voters - letters })),
    cancelled > 0 && el('p', t('cancel.count', { used: cancelled, max: terms.credentials.spares })),
  ];
}

/** @param {Progress} progress */
function stateCard(progress) {
  const { terms, head, deadline, hasCodes } = progress;
  const id = terms.poll;
  const { annulment } = head.interventions;
  const needsCodes = PREPARING.includes(head.phase) || head.phase === 'OPEN';
  const values = { deadline, threshold: terms.threshold, least: terms.minTurnout };
  return card(
    null,
    spread(el('h2', terms.name), awaitsFirstDay(progress) ? badge('good', t('phase.ready')) : phaseBadge({ head })),
    el('p', awaitsFirstDay(progress) ? t('progress.notYet', { opens: terms.opens }) : t(`state.${head.phase}`, values)),
    annulment && note('bad', t('progress.annulment', annulment)),
    head.phase === 'OPEN' && mailingLines(progress),
    needsCodes && !hasCodes && note('bad', t('reason.NoPollCodes')),
    WITH_TURNOUT.includes(head.phase) && [turnoutFigures(progress), el('p.soft', t('progress.noNames'))],
    row(
      head.phase === 'OPEN' && linkButton(pathInRole('letters', { id }), t('letters.title')),
      WITH_TURNOUT.includes(head.phase) &&
        linkButton(pathTo('results/poll', { id }), t('progress.publicPage'), { primary: head.phase === 'COUNTED' }),
    ),
  );
}

/** @param {Trustee} trustee */
function trusteeBadge({ hasConsented, steps }) {
  const done = KEY_STEPS.filter((step) => steps.includes(step)).length;
  if (steps.includes('DECRYPTION')) {
    return badge('good', t('trustee.decrypted'));
  } else if (done === KEY_STEPS.length) {
    return badge('good', t('trustee.hasKey'));
  } else if (done > 0) {
    return badge('warn', t('trustee.makesKey', { done, steps: KEY_STEPS.length }));
  }
  return hasConsented ? badge('good', t('trustee.consented')) : badge('warn', t('trustee.asked'));
}

/** @param {Progress} progress */
function trusteesCard({ terms, head, trustees }) {
  const isPreparing = PREPARING.includes(head.phase);
  const command = el('code.poll-command', `tallystick poll trustee ${terms.poll}`);
  return card(
    t('trustees.title'),
    el('p', t('trustees.lead', { threshold: terms.threshold, count: trustees.length })),
    lines(trustees.map((trustee) => spread(organisationName(trustee.organisation), trusteeBadge(trustee)))),
    head.phase === 'PROPOSED' && el('p', t('trustees.how'), ' ', command),
    isPreparing && head.attempt > 1 && note('warn', t('trustees.attempt', { attempt: head.attempt })),
    isPreparing &&
      head.attempt > 0 &&
      el('p', t('trustees.listed', { listed: head.listed, size: terms.credentials.size })),
  );
}

/** @param {Progress} progress */
function listCard({ terms, hasCodes, codesDestroyed, namesKeptUntil, namesErased }) {
  const save = async () =>
    download(`${terms.poll}-erasure.proof`, fromBase64(await read('ProveVotersErased', { poll: terms.poll })));
  const codes = hasCodes ? t('forget.codesKept') : t('forget.codesAbsent');
  const names = namesErased
    ? [
        el('p', t('forget.namesErased', { at: namesErased.order.at })),
        row(namesErased.words.map(confirmationBadge)),
        buttons({ label: t('forget.receipt'), run: save }),
      ]
    : namesKeptUntil && el('p', t('forget.namesKept', { until: namesKeptUntil }));
  return card(
    t('forget.title'),
    codesDestroyed ? note('good', t('forget.codesDestroyed', { at: codesDestroyed })) : el('p', codes),
    names,
  );
}

/** @param {string} poll */
function withdrawal(poll) {
  const run = () => saveAndRedraw('WithdrawPoll', { poll });
  const fields = [el('p', t('withdraw.help')), confirmation(t('withdraw.sure'))];
  return disclosure(t('withdraw.title'), el('div.danger', form(fields, { label: t('withdraw.run'), run })));
}

/** @param {string} poll */
function annulmentForm(poll) {
  /** @param {Record<string, string>} values */
  const run = ({ reason }) => saveAndRedraw('AnnulPoll', { poll, reason });
  const fields = [
    el('p', t('annul.help')),
    inputField(t('annul.reason'), 'reason', { maxlength: MAX_REASON }),
    confirmation(t('annul.sure')),
  ];
  return disclosure(t('annul.title'), el('div.danger', form(fields, { label: t('annul.run'), run })));
}

/**
 * @param {string} poll
 * @returns {Promise<Child>}
 */
export async function drawProgress(poll) {
  /** @type {Progress} */
  const first = await read('FollowPoll', { poll });
  const following = await live(async () => {
    const progress = await read('FollowPoll', { poll });
    return [stateCard(progress), trusteesCard(progress), listCard(progress)];
  });
  const canWithdraw = PREPARING.includes(first.head.phase) || awaitsFirstDay(first);
  const canAnnul = CAN_BE_ANNULLED.includes(first.head.phase) && !first.head.interventions.annulment;
  return [
    following,
    card(
      t('progress.terms'),
      outlineText(first.terms),
      row(
        linkButton(pathInRole('sample', { id: poll }), t('poll.sample')),
        linkButton(pathInRole('draft', { copy: poll }), t('progress.copy')),
      ),
      disclosure(promisesTitle(), promises(first.terms)),
      canWithdraw ? withdrawal(poll) : canAnnul && annulmentForm(poll),
    ),
  ];
}
