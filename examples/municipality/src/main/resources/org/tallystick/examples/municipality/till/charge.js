// The part of the till's screen that charges an amount in one scheme.
/** @import { Content } from '../types.js' */
/** @import { PaymentOption } from './lookup.js' */
/** @import { Sale } from './outbox.js' */
import { card, el, note, output } from '../../parts.js';
import { countsVisits, formatUnits, parseUnits } from '../common/amounts.js';
import { ensure } from '../common/errors.js';
import { form, inputField, unitsField } from '../common/forms.js';
import { offerOf, schemeOf } from '../common/state.js';
import { explain, spread } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { obtainConsent } from './consent.js';
import { outbox, saveSale, sendSale } from './shop.js';

/**
 * Shows the most that is possible and asks for the amount, or says why nothing is possible.
 * @param {PaymentOption} option
 * @param {object} settings
 * @param {boolean} settings.autofocus whether the amount gets the keyboard's focus
 * @param {(outcome: Content) => void} settings.onSold called once the sale is paid or safe in the outbox
 * @returns {HTMLElement}
 */
export function chargeCard(option, { autofocus, onSold }) {
  const { offer, terms } = schemeOf(option.scheme);
  if (option.reason) {
    return card(offer.title, explain(option));
  }
  const most = formatUnits(offer, option.units);
  const hint = output();

  /** @param {Record<string, string>} values */
  async function charge(values) {
    const amount = parseUnits(offer, values.amount);
    if (amount > option.units) {
      return note('bad', t('charge.tooMuch', { most }));
    }
    ensure(amount >= terms.smallest, 'TooSmall');
    const pass = await obtainConsent(option, amount, values.pin, hint);
    return onSold(await book(saveSale(pass, amount), option));
  }

  const fields = [
    unitsField(offer, 'amount', { units: countsVisits(offer) ? 1 : undefined, autofocus }),
    option.needsPin && pinField(),
  ];
  return card(
    null,
    spread(el('h2', offer.title), el('div', el('small', t('charge.atMost')), el('span.figure', most))),
    option.offline && note('warn', t('charge.offline')),
    form(fields, { label: t('charge.charge'), run: charge }),
    hint,
  );
}

function pinField() {
  return inputField(t('charge.pin'), 'pin', { type: 'password', inputmode: 'numeric', pattern: '\\d{4}' });
}

/**
 * Sends a saved sale if there is a connection, and says what became of it.
 * @param {Sale} sale
 * @param {PaymentOption} option
 * @returns {Promise<HTMLElement>}
 * @throws the ledger's refusal; the sale is then dropped, since the customer is still there to pay in another way
 */
async function book(sale, option) {
  const amount = formatUnits(offerOf(option.scheme), sale.call.amount);
  const saved = el('h2', t('charge.saved', { amount }));
  if (option.offline) {
    return note('warn', saved, t('charge.sentLater'));
  }
  const outcome = await sendSale(sale);
  switch (outcome.status) {
    case 'paid':
      return note('good', el('h2', t('charge.paid', { sale: amount })));
    case 'unknown':
      return note('warn', saved, t('charge.noAnswer'));
    case 'refused':
      outbox().remove(sale);
      throw outcome.problem;
  }
}
