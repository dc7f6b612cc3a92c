// The form for a new scheme. While the officer types, a sentence shows the rules that the form would make.
/** @import { Content, Form, Offer } from '../types.js' */
import { el, fill, note } from '../../parts.js';
import { redraw } from '../router.js';
import { parseCents, parseUnits } from '../common/amounts.js';
import { formatDay, formatIsoDay } from '../common/format.js';
import { checkbox, euroField, form, inputField, readForm, selectField } from '../common/forms.js';
import { ask } from '../common/server.js';
import { DAY } from '../common/time.js';
import { TRADES } from '../texts/labels.js';
import { t } from '../texts/texts.js';
import { NOT_FILLED_IN, describeRules } from './rules.js';

/** From the first to the last day of a year. */
const SUGGESTED_TERM = 364 * DAY;

/** @type {Record<Form, string>} */
const FORMS = {
  BUDGET: t('newScheme.formBudget'),
  USES: t('newScheme.formUses'),
  BILLS: t('newScheme.formBills'),
  ON_REQUEST: t('newScheme.formOnRequest'),
};

/** @returns {Content} */
export function drawNewScheme() {
  const price = euroField(t('newScheme.price'), 'price', { value: 5 });
  const trades = tradeFields();
  const rules = el('p.lead');
  const fields = [
    inputField(t('common.name'), 'title', { maxlength: 40 }),
    selectField(t('newScheme.form'), 'form', FORMS),
    amountFields(),
    price,
    eligibilityFields(),
    trades,
    termFields(),
    euroField(t('newScheme.budget'), 'budget', { value: 50_000 }),
    note('good', rules, t('newScheme.final')),
  ];
  const sheet = el('section.sheet', form(fields, { label: t('newScheme.start'), run: createScheme }));
  const filledIn = () => readForm(sheet.getElementsByTagName('form')[0]).values;

  function update() {
    const chosen = filledIn().form;
    const isForShops = chosen === 'BUDGET' || chosen === 'USES';
    price.hidden = chosen !== 'USES';
    trades.hidden = !isForShops;
    trades.toggleAttribute('disabled', !isForShops); // so that its ticks do not count

    const values = filledIn();
    fill(rules, describeRules(readOffer(values), describeDay(values.first), describeDay(values.last)));
  }

  sheet.addEventListener('input', update);
  update();
  return sheet;
}

/** @param {...Content} fields */
function sideBySide(...fields) {
  return el('div.pair', fields);
}

function amountFields() {
  return sideBySide(
    euroField(t('newScheme.amount'), 'amount', { value: 100 }),
    euroField(t('newScheme.olderAmount'), 'olderAmount', { required: false }),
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
    sideBySide(Object.entries(TRADES).map(([trade, label]) => checkbox(label, trade))),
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

/** @param {string} typed the value of a date field, which is empty while it is incomplete */
function describeDay(typed) {
  return Date.parse(typed) ? formatDay(typed) : NOT_FILLED_IN;
}

/**
 * Also reads a form that is not valid yet: an amount that is no number counts as 0.
 * @param {Record<string, string>} values
 * @returns {Offer}
 */
function readOffer(values) {
  const chosen = /** @type {Form} */ (values.form);
  /** @param {string} typed */
  const wholeUnits = (typed) => Math.floor(parseUnits({ form: chosen }, typed)) || 0;
  return {
    title: values.title.trim(),
    form: chosen,
    trades: Object.keys(TRADES).filter((trade) => trade in values),
    amount: wholeUnits(values.amount),
    olderAmount: wholeUnits(values.olderAmount || values.amount),
    minAge: Number(values.minAge),
    maxAge: Number(values.maxAge),
    fullIncome: Number(values.fullIncome),
    maxIncome: Number(values.maxIncome),
  };
}

/** @param {Record<string, string>} values */
async function createScheme(values) {
  const scheme = await ask('createScheme', {
    offer: readOffer(values),
    first: values.first,
    last: values.last,
    budget: parseCents(values.budget),
    price: parseCents(values.price),
    admitKnown: 'admitKnown' in values,
  });
  await redraw(t('newScheme.started'), `office/list?scheme=${scheme.name}`);
}
