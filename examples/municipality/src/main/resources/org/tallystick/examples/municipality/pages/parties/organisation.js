// The organisation's own details and annual budgets.
/** @import { Child } from '../../parts.js' */
/** @import { Summary } from '../kit/orders.js' */
/** @import { Particulars } from './particulars.js' */
import {
  card,
  disclosure,
  el,
  form,
  formatMoney,
  inputField,
  link,
  moneyField,
  note,
  parseCents,
  pathInRole,
  read,
  saveAndRedraw,
  table,
  wordsFor,
} from '../kit/kit.js';
import { particularsFacts, particularsFields, typedParticulars } from './particulars.js';
import { t } from './texts.js';

/**
 * As `PartiesPart.OrganisationView`.
 * @typedef {object} OrganisationView
 * @property {Particulars} [particulars]
 * @property {{year: number, budget: {maximum: number, reserved: number, spent: number}}[]} budgets
 * @property {Summary[]} waiting
 * @property {boolean} maySign
 * @property {string} today
 */

/**
 * @param {Record<string, string>} parameters `year` is filled in for a budget
 * @returns {Promise<Child>}
 */
export async function drawOrganisation({ year }) {
  /** @type {OrganisationView} */
  const view = await read('ShowOrganisation');
  const waiting = view.waiting.map(({ order, kind }) =>
    note('warn', t('own.waits'), ' ', link(pathInRole('order', { id: order }), wordsFor('orderKind', kind))),
  );
  return [
    el('p.lead', view.maySign ? t('own.byTwo') : t('own.onlyHolders')),
    waiting,
    particularsCard(view),
    budgetsCard(view, year ?? view.today.slice(0, 4)),
  ];
}

/** @param {OrganisationView} view */
function particularsCard({ particulars, maySign }) {
  const change = form(particularsFields(particulars ?? { kind: 'OIN' }), {
    label: t('own.publish'),
    run: (values) => saveAndRedraw('ChangeParticulars', { particulars: typedParticulars(values) }),
  });
  if (!particulars) {
    return card(t('own.particulars'), el('p', t('own.noParticulars')), maySign && change);
  }
  return card(
    t('own.particulars'),
    el('p.soft', t('own.published')),
    particularsFacts(particulars),
    maySign && el('div.own-change', disclosure(t('own.change'), change)),
  );
}

/**
 * @param {OrganisationView} view
 * @param {string} year
 */
function budgetsCard({ budgets, maySign }, year) {
  const headings = [t('budget.year'), t('budget.maximum'), t('budget.spent'), t('budget.reserved'), t('budget.left')];
  const rows = budgets.map(({ year: listed, budget: { maximum, reserved, spent } }) => [
    listed,
    ...[maximum, spent, reserved, maximum - spent - reserved].map(formatMoney),
  ]);
  const fields = el(
    'div.pair',
    inputField(t('budget.year'), 'year', { value: year, type: 'number' }),
    moneyField(t('budget.euros'), 'maximum', { max: 9_999_999_999 }),
  );
  const change = form(fields, {
    label: t('budget.set'),
    run: (values) => saveAndRedraw('ChangeYearBudget', { year: +values.year, maximum: parseCents(values.maximum) }),
  });
  return card(
    t('budget.title'),
    el('p.soft', t('budget.explained')),
    rows.length > 0 ? table(t('budget.title'), headings, rows) : el('p', t('budget.none')),
    maySign && change,
  );
}
