// A resident's own applications, as messages: their receipt, each decision, and each answer to an objection.
/** @import { Child } from '../../parts.js' */
/** @import { Client } from '../../tallystick.js' */
/** @import { BenefitApplication, Decision } from './types.js' */
import { confirmation, disclosure, el, form, formatList, note, read, redraw, textArea, write } from '../kit/kit.js';
import { answerBody, answerTitle, decisionBody, decisionTitle, howToObject } from './decision.js';
import { MAX_TEXT_LENGTH, moreEvidenceForm } from './fields.js';
import { t } from './texts.js';

/** @typedef {{at: string, title: string, draw: () => Child}} Message */

/**
 * @param {Client} client of the signed-in resident
 * @returns {Promise<{isUnderReview: boolean, messages: Message[]}>}
 */
export async function loadApplications(client) {
  /** @type {BenefitApplication[]} */
  const applications = await read('MyApplications', {}, client);
  const messages = applications.flatMap((application) => [
    { at: application.at, title: t('own.received'), draw: () => receipt(application, client) },
    ...application.decisions.flatMap((decision) => decisionMessages(application, decision, client)),
  ]);
  return { isUnderReview: applications.some(({ status }) => status === 'UNDER_REVIEW'), messages };
}

/**
 * @param {BenefitApplication} application
 * @param {Client} client
 */
function receipt({ id, status, schemes, income, evidence, decisions }, client) {
  const isUndecided = status === 'UNDER_REVIEW' && decisions.length === 0;
  const withdraw = async () => {
    await write('WithdrawApplication', { id }, { client });
    await redraw(t('own.withdrawn'));
  };
  return [
    el('p', t('own.summary', { schemes: formatList(schemes), count: evidence.length })),
    el('p', t(income.hasPartner ? 'own.incomeOfCouple' : 'own.income', { cents: income.monthlyCents })),
    status === 'WITHDRAWN' && el('p', t('own.withdrawn')),
    isUndecided && [
      el('p', t('own.next')),
      disclosure(t('evidence.more'), moreEvidenceForm(id, client)),
      disclosure(t('own.withdraw'), form(confirmation(t('own.sure')), { label: t('own.withdrawNow'), run: withdraw })),
    ],
  ];
}

/**
 * @param {BenefitApplication} application
 * @param {Decision} decision
 * @param {Client} client
 * @returns {Message[]}
 */
function decisionMessages({ id, status, decisions }, decision, client) {
  const { objection } = decision;
  const draw = () => [
    decisionBody(decision),
    objection
      ? [el('h3', t('objection.yours', { day: objection.received })), el('p', objection.text)]
      : howToObject(decision),
    !objection && decision === decisions[0] && objectionForm(id, client),
    objection &&
      !objection.answer && [
        note('good', t('objection.waits')),
        disclosure(t('evidence.more'), moreEvidenceForm(id, client)),
      ],
  ];
  const drawReplaced = () => disclosure(t('own.replaced'), draw());
  const message = {
    at: decision.at,
    title: decisionTitle(decision),
    draw: decision === decisions[0] ? draw : drawReplaced,
  };
  const answer = objection?.answer;
  if (!answer) {
    return [message];
  }
  const isReopened = status === 'UNDER_REVIEW' && decision === decisions[0];
  const drawAnswer = () => [
    answerBody(decision),
    isReopened && disclosure(t('evidence.more'), moreEvidenceForm(id, client)),
  ];
  return [message, { at: answer.at, title: answerTitle(answer.isUpheld), draw: drawAnswer }];
}

/**
 * @param {string} id
 * @param {Client} client
 */
function objectionForm(id, client) {
  /** @param {Record<string, string>} values */
  const run = async ({ text }) => {
    await write('LodgeObjection', { id, text }, { client });
    await redraw(t('objection.sent'));
  };
  const field = textArea(t('objection.why'), 'text', { maxLength: MAX_TEXT_LENGTH });
  return disclosure(t('objection.online'), form(field, { label: t('objection.send'), run }));
}
