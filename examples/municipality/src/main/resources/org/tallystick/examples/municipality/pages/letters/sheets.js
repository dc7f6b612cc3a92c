// The decision letter with its code, and the follow-up notice sent by a different officer.
/** @import { Address, Offer, Quantity } from '../common/town.js' */
/** @import { Language } from '../kit/language.js' */
import { qrPicture } from '../common/qr-picture.js';
import { t as common } from '../common/texts.js';
import { town } from '../common/town.js';
import { codeBox, el, formatsIn, letter } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{member: string, offer: Offer, granted: Quantity, first: string, last: string}} AnnouncedRight */

/**
 * As `LetterOperations.DecisionLetter`.
 * @typedef {object} DecisionLetter
 * @property {string} clientNumber
 * @property {string} name
 * @property {Address} address
 * @property {string} date
 * @property {string} lastDayToObject
 * @property {number} income
 * @property {AnnouncedRight[]} rights
 * @property {boolean} hasCode
 * @property {string} [code] added by the browser that has made it
 */

/**
 * @param {DecisionLetter[]} letters
 * @param {Language} language
 * @returns {HTMLElement[]}
 */
export function decisionSheets(letters, language) {
  const say = t.in(language);
  return letters.map((decision) => {
    const givesCredit = !decision.rights.every(isWithdrawn);
    return sheet(decision, language, say(givesCredit ? 'letter.subject' : 'letter.subjectOfWithdrawal'), [
      el('p', say(decision.rights.some(isWithdrawn) ? 'letter.introOfWithdrawal' : 'letter.intro')),
      el(
        'ul',
        decision.rights.map((right) => (isWithdrawn(right) ? withdrawalLine : grantLine)(right, language)),
      ),
      decision.code ? codeLines(decision.code, language) : givesCredit && el('p', say('letter.onYourPhone')),
      givesCredit ? groundLines(decision, language) : el('p', say('letter.askWhy', { help: town.help })),
      el('h3', say('letter.disagree')),
      el('p', say('letter.objection', { until: decision.lastDayToObject, objections: town.objections })),
    ]);
  });
}

/** @param {AnnouncedRight} right */
function isWithdrawn({ granted }) {
  return Number(granted.units) === 0;
}

/**
 * @param {string} code
 * @param {Language} language
 */
function codeLines(code, language) {
  const say = t.in(language);
  const caption = say('letter.scan', { address: town.publicUrl });
  return [
    codeBox(caption, code, qrPicture(`${town.publicUrl}#/holder?code=${code}`)),
    el('p', say('letter.worksOnce')),
  ];
}

/**
 * @param {DecisionLetter} decision
 * @param {Language} language
 */
function groundLines(decision, language) {
  const say = t.in(language);
  return [
    el('h3', say('letter.why')),
    el('p', say('letter.ground', { regulation: town.regulation || say('letter.rules'), income: decision.income })),
    offersOf(decision).map((offer) => el('small', ruleOf(offer, language))),
    el('p', say('letter.byProgram', { help: town.help })),
  ];
}

/**
 * @param {DecisionLetter[]} letters
 * @param {Language} language
 * @returns {HTMLElement[]}
 */
export function noticeSheets(letters, language) {
  const say = t.in(language);
  return letters.map((decision) =>
    sheet(decision, language, say('notice.subject'), [
      el('p', say('notice.sent', { date: decision.date })),
      el('p', say('notice.call', { help: town.help })),
    ]),
  );
}

/**
 * @param {DecisionLetter} decision
 * @param {Language} language
 * @param {string} subject
 * @param {import('../../parts.js').Child} body
 */
function sheet({ name, address, date, clientNumber }, language, subject, body) {
  const say = t.in(language);
  const heading = {
    sender: [town.name, town.address],
    recipient: [name, `${address.street} ${address.number}`, `${address.postcode}  ${address.place}`],
    references: [
      [say('letter.date'), formatsIn(language).formatDay(date)],
      [say('letter.clientNumber'), clientNumber],
    ],
    subject,
    language,
  };
  const closing = el('p', say('letter.closing', { town: town.name }));
  return letter(heading, el('div.decision', el('p', say('letter.greeting', { name })), body, closing));
}

/**
 * @param {AnnouncedRight} right
 * @param {Language} language
 */
function grantLine({ member, offer, granted, first, last }, language) {
  const say = t.in(language);
  const { formatList, formatMoney } = formatsIn(language);
  const count = Number(granted.units);
  const amount = granted.measure === 'USES' ? common.in(language)('quantity.uses', { count }) : formatMoney(count);
  const trades = offer.trades.map((trade) => common.in(language)(`trade.${trade}`));
  const purpose = trades.length > 0 ? formatList(trades) : say('letter.schoolCosts');
  return el(
    'li',
    el('b', say('letter.grant', { member, amount, title: offer.title })),
    el('small', say('letter.terms', { purpose, first, last })),
  );
}

/**
 * @param {AnnouncedRight} right
 * @param {Language} language
 */
function withdrawalLine({ member, offer }, language) {
  return el('li', el('b', t.in(language)('letter.withdrawal', { member, title: offer.title })));
}

/** @param {DecisionLetter} decision */
function offersOf({ rights }) {
  const offers = rights.filter((right) => !isWithdrawn(right)).map(({ offer }) => offer);
  return [...new Map(offers.map((offer) => [JSON.stringify(offer), offer])).values()];
}

/**
 * @param {Offer} offer
 * @param {Language} language
 */
function ruleOf({ title, minAge, maxAge, fullIncome, maxIncome }, language) {
  const say = t.in(language);
  const rule = say('letter.rule', { title, minAge, maxAge, maxIncome });
  return fullIncome < maxIncome ? `${rule} ${say('letter.lessAbove', { fullIncome })}` : rule;
}
