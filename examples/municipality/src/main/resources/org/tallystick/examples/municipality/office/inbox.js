// The requests for school costs and the questions that wait for an officer.
/** @import { Claim, Content, Question } from '../types.js' */
/** @import { FormAction } from '../common/forms.js' */
import { card, el, link, note } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { formatEuros } from '../common/amounts.js';
import { fromBase64 } from '../common/base64.js';
import { refuse } from '../common/errors.js';
import { formatDay, formatMoment } from '../common/format.js';
import { buttons, form, textArea } from '../common/forms.js';
import { ask } from '../common/server.js';
import { ADVICE, EXPENSES } from '../texts/labels.js';
import { t } from '../texts/texts.js';

/** With any other advice, the program advises to decline. */
const ADVICE_TO_APPROVE = ['MEETS_RULES', 'SPOT_CHECK', 'PAID_AUTOMATICALLY'];

/** @returns {Promise<Content>} */
export async function drawInbox() {
  const { claims, questions } = await ask('inbox');
  if (claims.length === 0 && questions.length === 0) {
    return card(null, t('inbox.empty'));
  }
  return el('div.halves', claims.map(claimCard), questions.map(questionCard));
}

/** @param {Claim} request */
function claimCard({ id, claim, child, amount }) {
  const advisesApproval = ADVICE_TO_APPROVE.includes(claim.advice);
  return card(
    `${EXPENSES[claim.expense]}: ${formatEuros(amount)}`,
    el('p', link(`office/family?id=${claim.family}`, child), `, ${formatDay(claim.date)}`),
    claim.photo && buttons({ label: t('inbox.showBill'), run: () => billPhoto(id) }),
    advisesApproval ? note('good', t('inbox.adviceApprove')) : note('warn', t('inbox.adviceDecline')),
    decisionForm(id, advisesApproval, ADVICE[claim.advice]),
  );
}

/**
 * The advised decision comes first. The other one needs a reason in the officer's own words.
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
        return note('warn', t('inbox.ownReasonNeeded'));
      }
      return saveAndRedraw('decide', { id, approved, reason });
    },
  });
  const field = textArea(t('inbox.reason'), 'reason', { text: advisedReason, maxLength: 500 });
  return form(field, decision(advisesApproval), decision(!advisesApproval));
}

/**
 * The photo is drawn on a canvas, so it never gets an address.
 * @param {string} id of the request
 */
async function billPhoto(id) {
  const jpeg = new Blob([fromBase64(await ask('photo', { id }))]);
  const image = await createImageBitmap(jpeg).catch(() => refuse('BadPhoto'));
  const attributes = { width: image.width, height: image.height, role: 'img', 'aria-label': t('claim.photo') };
  const canvas = el('canvas.photo', attributes);
  canvas.getContext('2d')?.drawImage(image, 0, 0);
  return canvas;
}

/** @param {Question} asked */
function questionCard({ id, at, name, fromFamily, question }) {
  const sender = fromFamily ? link(`office/family?id=${question.from}`, name) : name;
  return card(
    [t('inbox.questionFrom'), sender],
    el('small', formatMoment(at)),
    el('p.lead', question.text),
    form(textArea(t('inbox.answer'), 'text'), {
      label: t('common.send'),
      run: ({ text }) => saveAndRedraw('answerQuestion', { id, text }),
    }),
  );
}
