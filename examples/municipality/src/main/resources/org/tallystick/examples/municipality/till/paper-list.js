// Enters the coupons that a shop took without its till.
/** @import { Content } from '../types.js' */
import { card, el, lines, note } from '../../parts.js';
import { countsVisits, parseCents } from '../common/amounts.js';
import { CODE_KIND } from '../common/codes.js';
import { ensure, refuse } from '../common/errors.js';
import { formatDay } from '../common/format.js';
import { form, pastDayField, textArea } from '../common/forms.js';
import { offerOf } from '../common/state.js';
import { HOUR } from '../common/time.js';
import { badge, explain } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { signWithPaper } from './consent.js';
import { lookUpCode } from './lookup.js';
import { outbox, saveSale, sendSale } from './shop.js';

/** A code of 20 characters, which spaces or hyphens may separate, and then perhaps an amount in euros. */
const LINE = /^((?:\w[\s-]*){20})(?:[\s;€]+(\d{1,6}(?:[.,]\d{1,2})?))?$/;

/** @returns {Content} */
export function drawPaperList() {
  const codesLabel = [t('paperList.codes'), el('small', t('paperList.codesHint'))];
  const fields = [pastDayField(t('paperList.day'), 'date'), textArea(codesLabel, 'codes', { maxLength: 10_000 })];
  return card(null, el('p', t('paperList.intro')), form(fields, { label: t('paperList.enter'), run: enterList }));
}

/** @param {Record<string, string>} values */
async function enterList({ date, codes }) {
  const typedLines = codes.split('\n').map((line) => line.trim());
  const results = [];
  for (const line of typedLines.filter(Boolean)) {
    const result = await enterLine(line, date).catch(explain);
    results.push([el('code', line), ' ', result]);
  }
  return lines(results);
}

/**
 * Sends the sale even if the lookup says that the coupon cannot pay now: the ledger judges it by the day of the sale.
 * @param {string} line
 * @param {string} date
 */
async function enterLine(line, date) {
  const [, code, euros] = LINE.exec(line) ?? refuse('UnknownCode');
  ensure(code.toUpperCase().startsWith(CODE_KIND.coupon), 'UnknownCode');
  const [option] = await lookUpCode(code);
  const amount = countsVisits(offerOf(option.scheme)) ? 1 : parseCents(euros ?? refuse('TooSmall'));
  const sale = saveSale(await signWithPaper(option, amount), amount, { soldAt: timeOfSale(date), code });

  const outcome = await sendSale(sale);
  if (outcome.status === 'paid') {
    return badge('good', t('common.paid'));
  }
  if (outcome.status === 'unknown') {
    return badge('warn', t('unbooked.waits'));
  }
  if (outcome.problem.reason === 'AlreadyBooked') {
    outbox().remove(sale);
    return note('warn', t('paperList.paidBefore', { day: formatDay(outcome.problem.revert.value.at) }));
  }
  return explain(outcome.problem);
}

/**
 * A moment around noon of a day, but not in the future. It is random because the outbox recognizes its own booking by
 * the time: a coupon that is entered twice must not pass for a repeated attempt.
 * @param {string} date
 */
function timeOfSale(date) {
  const aroundNoon = Date.parse(`${date}T10:00Z`) + Math.floor(Math.random() * HOUR);
  return Math.min(aroundNoon, Date.now());
}
