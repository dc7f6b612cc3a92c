// A single-use payment code for when the phone or point of sale is offline, limited to an amount that the beneficiary
// chooses.
/** @import { Child } from '../../parts.js' */
/** @import { Quantity } from '../common/town.js' */
/** @import { Payer, Purse } from './payer.js' */
import { quantityText } from '../common/words.js';
import { qrPicture } from '../common/qr-picture.js';
import {
  SECOND,
  buttons,
  card,
  el,
  ensure,
  fill,
  form,
  formatMoment,
  lines,
  linkButton,
  note,
  redraw,
  row,
  showStep,
  spread,
  storageKey,
} from '../kit/kit.js';
import { amountField, parseAmount } from './amounts.js';
import { OFFLINE_PASS_LIFETIME, formatOfflinePass } from './offline-pass.js';
import { randomNumber, signPass, voidPass } from './passes.js';
import { payerOf } from './payer.js';
import { t } from './texts.js';

/**
 * The data that the phone stores for a code: enough to void it, but not to display it again.
 * @typedef {{card: string, number: number, cap: Quantity, at: number}} MadeCode
 */

/** @returns {MadeCode[]} those that have not expired */
function madeCodes() {
  /** @type {MadeCode[]} */
  const stored = JSON.parse(localStorage.getItem(storageKey('offline codes')) ?? '[]');
  return stored.filter(({ at }) => at + OFFLINE_PASS_LIFETIME > Date.now());
}

/** @param {MadeCode[]} codes */
function keep(codes) {
  localStorage.setItem(storageKey('offline codes'), JSON.stringify(codes));
}

/**
 * @param {Record<string, string>} parameters say who pays
 * @returns {Promise<Child>}
 */
export async function drawOfflineCode(parameters) {
  const payer = await payerOf(parameters);
  const earlier = el('div', earlierCodes(payer));
  const step = el('div');

  /**
   * @param {Purse} purse
   * @param {string} typed
   */
  async function show(purse, typed) {
    const cap = parseAmount(purse.free.measure, typed);
    ensure(cap.units <= purse.free.units, 'MoreThanYouHave');
    const picture = qrPicture(await makeCode(purse, cap));
    const heading = [el('h2', t('charge.atMost')), el('p.figure', quantityText(cap))];
    showStep(step, el('section.centre', heading, picture, el('p', t('offline.showNow'))));
    fill(earlier, earlierCodes(payer));
  }

  const forms = payer.purses.map((purse) => {
    const field = amountField(purse.free.measure, { label: t(`offline.cap.${purse.free.measure}`) });
    const make = form(field, { label: t('offline.make'), run: ({ amount }) => show(purse, amount) });
    return card(`${purse.title}, ${payer.name}`, make);
  });
  fill(step, note('warn', t('offline.warning')), forms);
  return [step, earlier, row(linkButton('holder/', t('pay.back')))];
}

/**
 * @param {Purse} purse
 * @param {Quantity} cap
 */
async function makeCode({ key }, cap) {
  const at = Math.floor(Date.now() / SECOND) * SECOND;
  const number = randomNumber();
  keep([{ card: key.account, number, cap, at }, ...madeCodes()]);
  const validUntil = new Date(at + OFFLINE_PASS_LIFETIME).toISOString();
  return formatOfflinePass(await signPass(key, { mode: 'UP_TO', amount: cap, number, validUntil }));
}

/** @param {Payer} payer */
function earlierCodes({ allPurses }) {
  const items = allPurses.flatMap((purse) =>
    madeCodes()
      .filter((code) => code.card === purse.key.account)
      .map((code) => codeLine(purse, code)),
  );
  return items.length > 0 && card(t('offline.earlier'), el('p', t('offline.earlierHint')), lines(items));
}

/**
 * @param {Purse} purse
 * @param {MadeCode} code
 */
function codeLine({ key, title }, { number, cap, at }) {
  const cancel = async () => {
    const booking = await voidPass(key, number);
    keep(madeCodes().filter((code) => code.number !== number));
    await redraw(booking ? note('warn', t('offline.wasUsed')) : t('offline.voided'));
  };
  return [
    spread([title, el('small', formatMoment(at))], el('b', quantityText(cap))),
    buttons({ label: t('offline.void'), run: cancel }),
  ];
}
