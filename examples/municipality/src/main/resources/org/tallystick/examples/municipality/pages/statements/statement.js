// One work statement or credit: its totals, warnings, lines and history.
/** @import { Child } from '../../parts.js' */
/** @import { Period, Signoff, Work } from './types.js' */
import { invoicePath, printedNumber } from '../invoices/paths.js';
import {
  buttons,
  confirmation,
  disclosure,
  download,
  el,
  facts,
  form,
  formatMoment,
  formatMoney,
  fromBase64,
  link,
  linkButton,
  note,
  pathInRole,
  read,
  row,
  saveAndRedraw,
  spread,
  sum,
  textArea,
} from '../kit/kit.js';
import { disputePart, withdrawalPart } from './decisions.js';
import { t } from './texts.js';
import { counts, daysList, itemLines, remarkText, signedCents, stateBadge } from './words.js';

const SETTLED = ['BILLED', 'CORRECTED', 'WITHDRAWN', 'DISPUTED', 'OUTDATED'];
const SHORT_ID = 8;

/**
 * @param {Work} work
 * @param {Period} view
 * @param {Child} title
 * @returns {Child}
 */
export function statementPart(work, view, title) {
  const { state, invoice, credited } = work.row;
  const creditedCents = sum(credited.map(({ amount }) => amount));
  return [
    spread([title, stateBadge(state)], el(counts(state) ? 'b' : 's.uncounted', formatMoney(signedCents(work)))),
    itemLines(work.items),
    work.sheet?.remark && el('p', el('q', work.sheet.remark)),
    invoice &&
      el(
        'p',
        link(
          invoicePath(invoice),
          t(work.row.entry.credits ? 'work.creditNote' : 'work.invoice', { number: printedNumber(invoice) }),
        ),
        creditedCents > 0 && ` · ${t('work.credited', { cents: creditedCents })}`,
      ),
    nextLinks(work, view),
    attention(work, view),
    el(
      'div.more',
      disclosure(
        t('work.more'),
        work.sheet && daysList(work.sheet, work.items),
        history(work),
        proofPart(work),
        erasurePart(work, view),
      ),
      work.decisions.includes('DISPUTE') && disputePart([work]),
      work.decisions.includes('WITHDRAW') && withdrawalPart([work]),
      state === 'BILLED' && !work.row.entry.credits && creditedCents < work.row.amount && creditPart(work, view),
    ),
  ];
}

/**
 * The care lines and the pending invoice are on other screens.
 * @param {Work} work
 * @param {Period} view
 */
function nextLinks({ row: { state, entry, trail } }, { heading }) {
  const hasCases = entry.cases.length > 0 && !heading.isSupplier && Boolean(trail.acknowledged);
  return [
    hasCases && el('p', link(pathInRole('care-bills'), t('work.seeCases'))),
    state === 'ACCEPTED' && el('p', link(pathInRole('invoices'), t('work.seeInvoices'))),
  ];
}

/**
 * @param {Work} work
 * @param {Period} view
 */
function attention(work, { heading, mandate }) {
  const { fault, bar, silenceAt, wish, warnings } = work;
  return [
    fault && note('bad', t(`fault.${fault}`), ' ', fault !== 'UNREACHABLE' && t('work.prepareAgain')),
    warnings.map((warning) => note('warn', remarkText(warning))),
    silenceAt && note('warn', t(heading.isSupplier ? 'work.noticeGiven' : 'work.noticeReceived', { at: silenceAt })),
    objectionPart(work, heading.takesStatements),
    wish && note('warn', t('work.wish'), ' ', el('q', wish)),
    bar && el('p.bar', t(`bar.${bar}`, { mandate })),
  ];
}

/**
 * @param {Work} work
 * @param {boolean} mayCorrect
 */
function objectionPart({ id, row: { state, objection, entry }, note: words }, mayCorrect) {
  if (state !== 'DISPUTED' && state !== 'OUTDATED') {
    return null;
  }
  const { agreement, period, credits } = entry;
  const path = credits
    ? pathInRole('credit', { agreement, period, work: credits })
    : pathInRole('new-statement', { agreement, period, correct: id });
  return note(
    'bad',
    objection ? [el('b', t(`ground.${objection.ground}`)), words && el('p', el('q', words))] : t('work.outdated'),
    objection?.note && !words && el('p', t('work.wordsAway')),
    mayCorrect && row(linkButton(path, t('work.correct'))),
  );
}

/** @param {Work} work */
function history({ row: { trail, objection, entry, corrects }, names, note: words }) {
  /** @param {Signoff} [signoff] */
  const by = (signoff) => signoff && [formatMoment(signoff.at), names[signoff.person] && `, ${names[signoff.person]}`];
  /** @param {string} [time] */
  const at = (time) => time && formatMoment(time);
  const automatic = objection ? t('trail.disputedByNode') : t('trail.bySilence');
  const decided = objection ? t('trail.disputed') : t('trail.accepted');
  return facts(
    [corrects ? t('trail.corrected') : t('trail.prepared'), by(trail.preparer)],
    [t('trail.approved'), by(trail.approver)],
    [t('trail.acknowledged'), at(trail.acknowledged)],
    [t('trail.noticed'), at(trail.noticed)],
    [trail.decider ? decided : automatic, by(trail.decider) ?? at(trail.decided)],
    [t('dispute.ground'), objection && [t(`ground.${objection.ground}`), words && [' ', el('q', words)]]],
    [t('trail.version'), entry.version],
  );
}

/** @param {Work} work */
function proofPart({ id, row: { trail } }) {
  const file = `statement-${id.slice(0, SHORT_ID)}.proof`;
  const save = async () => {
    download(file, fromBase64(await read('ProveStatement', { work: id })));
    return el('p', t('proof.check'), ' ', el('code', `tallystick check-proof ${file} --trust trust.json`));
  };
  return buttons({ label: trail.noticed ? t('proof.ofNotice') : t('proof.download'), run: save });
}

/**
 * The supplier prepares a credit; the client can request one.
 * @param {Work} work
 * @param {Period} view
 */
function creditPart({ id, row: { entry } }, { heading, mandate }) {
  if (heading.isSupplier) {
    return link(
      pathInRole('credit', { agreement: entry.agreement, period: entry.period, work: id }),
      t('credit.begin'),
    );
  }
  /** @param {Record<string, string>} values */
  const run = ({ reason }) => saveAndRedraw('AskForCredit', { work: id, reason }, t('wish.sent'));
  return (
    mandate > 0 &&
    disclosure(t('wish.title'), form(textArea(t('wish.reason'), 'reason'), { label: t('wish.send'), run }))
  );
}

/**
 * @param {Work} work
 * @param {Period} view
 */
function erasurePart({ id, sheet, row: { state } }, { mayErase }) {
  if (!mayErase || !sheet?.worker || !SETTLED.includes(state)) {
    return null;
  }
  const fields = [el('p', t('erase.explained')), confirmation(t('erase.sure'))];
  const erase = form(fields, { label: t('erase.ask'), run: () => saveAndRedraw('EraseWorker', { work: id }) });
  return el('div.danger', disclosure(t('erase.title', { worker: sheet.worker }), erase));
}
