// The officer's inbox: pending school cost requests, questions and complaints.
/** @import { Child } from '../../parts.js' */
/** @import { FormAction } from '../kit/forms.js' */
/** @import { ClaimView, ComplaintView, QuestionView } from './lines.js' */
import {
  buttons,
  card,
  el,
  filePreview,
  form,
  formatDay,
  formatList,
  formatMoment,
  formatMoney,
  link,
  note,
  read,
  saveAndRedraw,
  textArea,
} from '../kit/kit.js';
import { complaintSubject } from './lines.js';
import { t } from './texts.js';

/** Any other advice is a recommendation to decline. */
const ADVICE_TO_APPROVE = ['MEETS_RULES', 'PAID_AUTOMATICALLY'];

/** @returns {Promise<Child>} */
export async function drawInbox() {
  const { claims, questions } = await read('ShowInbox');
  if (claims.length === 0 && questions.length === 0) {
    return card(null, t('inbox.empty'));
  }
  return el('div.halves', questions.map(questionCard), claims.map(claimCard));
}

/** @param {ClaimView} claim */
function claimCard(claim) {
  if (claim.spotCheck) {
    return spotCheckCard(claim);
  }
  const advisesApproval = ADVICE_TO_APPROVE.includes(claim.advice);
  return card(
    `${t(`expense.${claim.expense}`)}: ${formatMoney(claim.cents)}`,
    el('p', link(`office/family?id=${claim.household}`, claim.member), `, ${formatDay(claim.date)}`),
    claim.hasPhoto && buttons({ label: t('inbox.showBill'), run: () => billPreview(claim.id) }),
    advisesApproval ? note('good', t('inbox.adviceApprove')) : note('warn', t('inbox.adviceDecline')),
    claim.order
      ? el('p', link(`office/order?id=${claim.order}`, t('inbox.waitsForColleague')))
      : decisionForm(claim.id, advisesApproval, t(`advice.${claim.advice}`)),
  );
}

/** @param {ClaimView} claim that was paid, and drawn for a check */
function spotCheckCard({ id, household, member, expense, cents, date, hasPhoto, order }) {
  /** @type {FormAction[]} */
  const outcomes = [true, false].map((isCorrect) => ({
    label: isCorrect ? t('spotCheck.pass') : t('spotCheck.reclaim'),
    run: ({ reason }) => saveAndRedraw('CloseSpotCheck', { id, isCorrect, reason }),
  }));
  return card(
    t('spotCheck.title', { expense: t(`expense.${expense}`), cents }),
    el('p', link(`office/family?id=${household}`, member), `, ${formatDay(date)}`),
    hasPhoto
      ? buttons({ label: t('inbox.showBill'), run: () => billPreview(id) })
      : note('warn', t('spotCheck.noBill')),
    order
      ? el('p', link(`office/order?id=${order}`, t('inbox.waitsForColleague')))
      : form(textArea(t('inbox.reason'), 'reason', { maxLength: 500 }), ...outcomes),
  );
}

/**
 * The recommended decision comes first. The alternative requires a reason written by the officer.
 * @param {string} id of the request
 * @param {boolean} advisesApproval
 * @param {string} advisedReason
 */
function decisionForm(id, advisesApproval, advisedReason) {
  /**
   * @param {boolean} approved
   * @returns {FormAction}
   */
  const decision = (approved) => ({
    label: approved ? t('inbox.approve') : t('inbox.decline'),
    run({ reason }) {
      if (approved !== advisesApproval && reason === advisedReason) {
        return note('bad', t('inbox.ownReasonNeeded'));
      }
      return approved
        ? saveAndRedraw('ApproveClaims', { claims: [{ id, reason }] })
        : saveAndRedraw('DeclineClaim', { id, reason });
    },
  });
  const field = textArea(t('inbox.reason'), 'reason', { text: advisedReason, maxLength: 500 });
  return form(field, decision(advisesApproval), decision(!advisesApproval));
}

/** @param {string} id of the request */
async function billPreview(id) {
  return filePreview(await read('ShowBill', { id }), t('bill.photo'));
}

/** @param {QuestionView} asked */
function questionCard({ id, name, fromFamily, question, complaint }) {
  const sender = fromFamily ? link(`office/family?id=${question.from}`, name) : name;
  /** @type {FormAction} */
  const answer = { label: t('inbox.sendAnswer'), run: ({ text }) => saveAndRedraw('AnswerQuestion', { id, text }) };
  return card(
    [complaint ? t('inbox.complaintFrom') : t('inbox.questionFrom'), sender],
    el('small', formatMoment(question.at)),
    complaint && complaintNote(complaint),
    question.text && el('p.lead', question.text),
    form(textArea(t('inbox.answer'), 'text', { text: question.answer }), answer, ...closings(complaint)),
  );
}

/** @param {ComplaintView} complaint */
function complaintNote(complaint) {
  const names = formatList(complaint.involved.map(({ name }) => name));
  return note('warn', complaintSubject(complaint), names && el('small', t('inbox.involved', { names })));
}

/**
 * @param {ComplaintView} [complaint]
 * @returns {FormAction[]}
 */
function closings(complaint) {
  return (complaint ? [true, false] : []).map((isUpheld) => ({
    label: isUpheld ? t('inbox.uphold') : t('inbox.dismiss'),
    run: ({ text }) => saveAndRedraw('CloseComplaint', { id: complaint?.id, isUpheld, text }),
  }));
}
