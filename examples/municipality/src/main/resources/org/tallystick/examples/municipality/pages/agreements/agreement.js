// The agreement screen: its text, who must act next, its versions, and actions to amend or terminate it.
/** @import { Child } from '../../parts.js' */
/** @import { AgreementView } from './types.js' */
import {
  DAY,
  SECOND,
  card,
  confirmation,
  disclosure,
  el,
  explain,
  form,
  inputField,
  link,
  linkButton,
  note,
  pathInRole,
  pause,
  read,
  redraw,
  row,
  wordsFor,
} from '../kit/kit.js';
import { nameOf } from './articles.js';
import { checkedText } from './contract-text.js';
import { act, isOutsider, nextStep } from './next-step.js';
import { t } from './texts.js';

const BETWEEN_LOOKS = 2 * SECOND;

/**
 * @param {Record<string, string>} parameters `id`, and perhaps `version`
 * @param {AbortSignal} signal
 * @returns {Promise<Child>}
 */
export async function drawAgreement({ id, version }, signal) {
  const wanted = { id, version: version ? Number(version) : undefined };
  /** @type {AgreementView} */
  const view = await read('ShowAgreement', wanted);
  const { text, isReadable } = await checkedText(id, view.shown).then(
    (shown) => ({ text: shown, isReadable: true }),
    (fault) => ({ text: explain(fault), isReadable: false }),
  );
  if (view.turn === 'COLLEAGUE' || view.turn === 'OTHER_PARTY') {
    follow(view, wanted, signal);
  }
  const beside = [await nextStep(view, isReadable), warnings(view), isReadable && textCard(view), changeCard(view)];
  return [replacedNote(view), noticeNote(view), el('div.columns.agreement', el('div.screen', beside), text)];
}

/**
 * Re-renders when someone else has acted, unless the user is in the middle of an action.
 * @param {AgreementView} first
 * @param {object} wanted
 * @param {AbortSignal} signal
 */
async function follow(first, wanted, signal) {
  /** @param {AgreementView} view */
  const progress = ({ turn, standing, shown }) => JSON.stringify([turn, standing, shown.after.parties]);
  let latest = first;
  const isActing = () => document.querySelector('main button[aria-disabled]') !== null;
  while (!signal.aborted && (progress(latest) === progress(first) || isActing())) {
    await pause(BETWEEN_LOOKS);
    if (!signal.aborted && !document.hidden) {
      latest = await read('ShowAgreement', wanted).catch(() => first);
    }
  }
  if (!signal.aborted) {
    await redraw();
  }
}

/**
 * Included in printouts, because the text itself only says that it was signed.
 * @param {AgreementView} view
 */
function replacedNote({ row: agreed, shown }) {
  const version = agreed?.version ?? 0;
  return shown.after.version < version && note('warn', t('versions.replaced', { version }));
}

/**
 * Included in printouts, because the text itself states a later end date.
 * @param {AgreementView} view
 */
function noticeNote({ row: agreed, shown }) {
  const notice = agreed?.notice;
  const by = shown.after.parties.find(({ party }) => party.name === notice?.by.name);
  return (
    notice &&
    note('warn', t('notice.given', { name: by ? nameOf(by) : notice.by.name, at: notice.at, lastDay: agreed.lastDay }))
  );
}

/** @param {AgreementView} view */
function warnings({ standing, turn, yearWithoutBudget: year, row: agreed, shown, me, order }) {
  const isOver = ['DECLINED', 'ENDED', 'TRANSFERRED'].includes(standing);
  const isClient = shown.after.terms.client.name === me.name;
  const setBudget = isClient && el('p', link(pathInRole('organisation', { year }), t('next.setBudget')));
  const amount = turn === 'NONE' || order?.kind === 'give-notice' ? 0 : (agreed?.totals.reserved ?? 0);
  return [
    year && !isOver && note('warn', wordsFor('note', 'ClientWithoutBudget', { year }), setBudget),
    amount > 0 && note('warn', wordsFor('note', 'OpenStatementsLapse', { amount })),
  ];
}

/** @param {AgreementView} view */
function textCard({ id, versions, shown, row: agreed }) {
  const links = versions.map((version) => {
    const label = version === agreed?.version ? t('versions.active', { version }) : t('versions.other', { version });
    return el(
      'li',
      version === shown.after.version ? el('b', label) : link(pathInRole('agreement', { id, version }), label),
    );
  });
  return card(
    t('versions.title'),
    el('p.soft', t('versions.checked')),
    versions.length > 1 && el('ul.lines', links),
    row(el('button', { onclick: () => print() }, t('versions.print'))),
  );
}

/** @param {AgreementView} view */
function changeCard(view) {
  const { id, row: agreed, turn, maySign, standing, shown } = view;
  if (!maySign || turn !== 'NONE' || !agreed || agreed.version !== shown.after.version) {
    return null;
  }
  const changes = row(
    linkButton(pathInRole('amend-agreement', { id }), t('amend.button')),
    linkButton(pathInRole('transfer-agreement', { id }), t('transfer.button')),
  );
  return card(
    t('change.title'),
    isOutsider(view) ? el('p', t('change.askClient')) : changes,
    standing !== 'ENDED' && disclosure(t('notice.title'), noticeForm(view)),
  );
}

/** @param {AgreementView} view */
function noticeForm(view) {
  const days = view.shown.after.terms.noticeDays;
  const earliest = new Date(Date.parse(view.today) + days * DAY).toISOString().slice(0, 10);
  const fields = [
    el('p', t('notice.explained', { count: days })),
    inputField(t('form.lastDay'), 'lastDay', { type: 'date', value: earliest, min: earliest }),
    confirmation(t('notice.sure')),
  ];
  return form(fields, {
    label: t('notice.give'),
    run: ({ lastDay }) => act(view, 'EndAgreement', { lastDay }),
  });
}
