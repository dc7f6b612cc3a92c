// The form for a new scheme, with a live one-sentence preview of the resulting rules.
/** @import { Child } from '../../parts.js' */
/** @import { Form, Offer, Quantity } from '../common/town.js' */
import { FORMS, TILL_FORMS, TRADES, formName, tradeName } from '../common/words.js';
import {
  DAY,
  checkbox,
  el,
  fill,
  form,
  formatIsoDay,
  inputField,
  moneyField,
  note,
  parseCents,
  readForm,
  saveAndRedraw,
  selectField,
} from '../kit/kit.js';
import { describeRules } from './rules.js';
import { t } from './texts.js';

/** From the first to the last day of a year. */
const SUGGESTED_TERM = 364 * DAY;

/** @returns {Child} */
export function drawNewScheme() {
  const price = moneyField(t('newScheme.price'), 'price', { value: 5 });
  const trades = tradeFields();
  const rules = el('p.lead');
  const fields = [
    inputField(t('newScheme.name'), 'title', { maxlength: 40 }),
    selectField(t('newScheme.form'), 'form', Object.fromEntries(FORMS.map((kind) => [kind, formName(kind)]))),
    amountFields(),
    price,
    eligibilityFields(),
    trades,
    termFields(),
    moneyField(t('newScheme.budget'), 'budget', { value: 50_000 }),
    note('good', rules, t('newScheme.final')),
  ];
  const sheet = el('section.new-scheme', form(fields, { label: t('schemes.askApproval'), run: createScheme }));
  const filledIn = () => readForm(sheet.getElementsByTagName('form')[0]).values;

  function update() {
    const chosen = filledIn().form;
    const isForShops = TILL_FORMS.some((kind) => kind === chosen);
    price.hidden = chosen !== 'USES';
    trades.hidden = !isForShops;
    trades.toggleAttribute('disabled', !isForShops); // so that its checkboxes are ignored

    const values = filledIn();
    fill(rules, describeRules(readOffer(values), values.first, values.last));
  }

  sheet.addEventListener('input', update);
  update();
  return sheet;
}

/** @param {...Child} fields */
function sideBySide(...fields) {
  return el('div.pair', fields);
}

function amountFields() {
  return sideBySide(
    moneyField(t('newScheme.amount'), 'amount', { value: 100 }),
    moneyField(t('newScheme.olderAmount'), 'olderAmount', { required: false }),
  );
}

function eligibilityFields() {
  const wholeNumber = { type: 'number', min: 0, max: 999 };
  return [
    sideBySide(
      inputField(t('newScheme.minAge'), 'minAge', { ...wholeNumber, value: 0 }),
      inputField(t('newScheme.maxAge'), 'maxAge', { ...wholeNumber, value: 17 }),
    ),
    sideBySide(
      inputField(t('newScheme.fullIncome'), 'fullIncome', { ...wholeNumber, value: 120 }),
      inputField(t('newScheme.maxIncome'), 'maxIncome', { ...wholeNumber, value: 120 }),
    ),
  ];
}

function tradeFields() {
  return el(
    'fieldset',
    el('legend', t('newScheme.trades')),
    sideBySide(TRADES.map((trade) => checkbox(tradeName(trade), trade))),
    checkbox(t('newScheme.admitKnown'), 'admitKnown', { checked: true }),
  );
}

function termFields() {
  const today = Date.now();
  return sideBySide(
    inputField(t('newScheme.firstDay'), 'first', { type: 'date', value: formatIsoDay(today) }),
    inputField(t('newScheme.lastDay'), 'last', { type: 'date', value: formatIsoDay(today + SUGGESTED_TERM) }),
  );
}

/**
 * An empty amount counts as 0.
 * @param {Form} chosen
 * @param {string} typed
 * @returns {Quantity}
 */
function readQuantity(chosen, typed) {
  const number = Number(typed);
  return chosen === 'USES'
    ? { measure: 'USES', units: Math.floor(number) }
    : { measure: 'MONEY', units: Math.round(number * 100) };
}

/**
 * Works even if the form is not valid yet.
 * @param {Record<string, string>} values
 * @returns {Offer}
 */
function readOffer(values) {
  const chosen = /** @type {Form} */ (values.form);
  return {
    title: values.title.trim().replace(/\s+/g, ' '),
    form: chosen,
    trades: TRADES.filter((trade) => trade in values),
    amount: readQuantity(chosen, values.amount),
    olderAmount: readQuantity(chosen, values.olderAmount || values.amount),
    minAge: Number(values.minAge),
    maxAge: Number(values.maxAge),
    fullIncome: Number(values.fullIncome),
    maxIncome: Number(values.maxIncome),
  };
}

/** @param {Record<string, string>} values */
function createScheme(values) {
  const scheme = {
    offer: readOffer(values),
    first: values.first,
    last: values.last,
    budget: parseCents(values.budget),
    price: parseCents(values.price),
    admitKnown: 'admitKnown' in values,
    guardsRepeats: true,
  };
  return saveAndRedraw('CreateScheme', scheme, undefined, 'office/schemes');
}
