// The contract generator: a form, then the text generated from it, then the order that proposes exactly that text.
/** @import { Child } from '../../parts.js' */
/** @import { Particulars } from '../parties/particulars.js' */
/** @import { Values } from './typed-terms.js' */
/** @import { AgreementView, CheckedTerms, Party, TermsChange } from './types.js' */
import {
  button,
  card,
  el,
  fill,
  find,
  form,
  formatDecimal,
  formatList,
  linkButton,
  note,
  output,
  pathInRole,
  read,
  readForm,
  redraw,
  row,
  selectField,
  showStep,
  write,
} from '../kit/kit.js';
import { nameOf } from './articles.js';
import { hashOfTerms, randomHash } from './commitment.js';
import { checked, checkedText } from './contract-text.js';
import { allTemplates, templateChoice, templateSaving } from './templates.js';
import { codeFields, termsFields } from './terms-fields.js';
import { t } from './texts.js';
import { defaultValues, readTerms, valuesOf } from './typed-terms.js';

/** @typedef {{party: Party, particulars: Particulars}} ListedParty */
/** @typedef {{own?: ListedParty, others: ListedParty[], maySign: boolean, today: string}} PartyList */

/**
 * @typedef {object} Purpose what the form is for
 * @property {Child} fields
 * @property {(typed: Values) => {values: Values, client: Party, supplier: Party}} complete adds what has no field
 * @property {{id: string, present: CheckedTerms}} [amends]
 */

/** The locale's decimal separator. */
const POINT = formatDecimal(0).charAt(1);

/**
 * @param {Record<string, string>} parameters `template`
 * @returns {Promise<Child>}
 */
export async function drawNewAgreement({ template = '' }) {
  /** @type {[PartyList, {name: string, values: Values}[]]} */
  const [{ own, others, maySign, today }, saved] = await Promise.all([read('ListParties'), read('ListTemplates')]);
  if (!maySign) {
    return note('warn', t('form.onlyHolders'));
  }
  if (!own) {
    const publish = linkButton(pathInRole('organisation'), t('form.publishFirst'), { primary: true });
    return [el('p.lead', t('form.noParticulars')), row(publish)];
  }
  const templates = allTemplates(saved);
  const chosen = templates.find(({ id }) => id === template) ?? templates[0];
  const first = { ...defaultValues(today), ...chosen.values };
  const sides = { client: t('form.weAreClient'), supplier: t('form.weAreSupplier') };
  /** @type {Purpose} */
  const purpose = {
    fields: [
      el('div.pair.wide', selectField(t('form.side'), 'side', sides, first.side), partyField(t('form.other'), others)),
      others.length === 0 && note('warn', t('form.noOthers')),
      termsFields(first, false),
    ],
    complete(values) {
      const other = { name: values.other };
      const [client, supplier] = values.side === 'client' ? [own.party, other] : [other, own.party];
      return { values, client, supplier };
    },
  };
  const typed = () => readForm(/** @type {HTMLFormElement} */ (find(document, '.terms-form form'))).values;
  return generator(
    [el('p.lead', t('form.lead')), templateChoice(templates, chosen)],
    purpose,
    templateSaving(chosen, typed),
  );
}

/**
 * @param {Record<string, string>} parameters `id`
 * @returns {Promise<Child>}
 */
export async function drawAmendment({ id }) {
  const { present, first } = await active(id);
  const { client, supplier } = present.terms;
  const kept = { cycle: first.cycle, minCases: first.minCases };
  return generator(el('p.lead', t('amend.lead', { version: present.version })), {
    fields: termsFields(first, true),
    complete: (values) => ({ values: { ...kept, ...values }, client, supplier }),
    amends: { id, present },
  });
}

/**
 * @param {Record<string, string>} parameters `id`
 * @returns {Promise<Child>}
 */
export async function drawTransfer({ id }) {
  const { present, first } = await active(id);
  const { client, supplier } = present.terms;
  /** @type {PartyList} */
  const { others } = await read('ListParties');
  const candidates = others.filter(({ party }) => party.name !== client.name && party.name !== supplier.name);
  const sides = { supplier: nameOf(present.parties[1]), client: nameOf(present.parties[0]) };
  const leaving = selectField(t('transfer.leaving'), 'leaving', sides);
  const codes = el('div', codeFields({}, 'supplier'));
  leaving.addEventListener('change', ({ target }) => {
    fill(codes, codeFields({}, Reflect.get(target ?? {}, 'value')));
  });
  return generator(el('p.lead', t('transfer.lead')), {
    fields: [leaving, partyField(t('transfer.to'), candidates), el('p.soft', t('transfer.codes')), codes],
    complete: (values) => ({
      values: { ...first, ...values },
      client,
      supplier,
      [values.leaving]: { name: values.other },
    }),
    amends: { id, present },
  });
}

/** @param {string} id */
async function active(id) {
  /** @type {AgreementView} */
  const view = await read('ShowAgreement', { id });
  const { shown } = await read('ShowAgreement', { id, version: view.row?.version ?? 0 });
  const present = await checked(shown.after);
  return { present, first: valuesOf(present.terms, present.wording, POINT) };
}

/**
 * @param {string} label
 * @param {ListedParty[]} parties
 */
function partyField(label, parties) {
  const names = parties.map(({ party, particulars: { name, city, number } }) => {
    const hasNamesake = parties.some((other) => other.party !== party && other.particulars.name === name);
    return el('option', { value: party.name }, hasNamesake ? `${name} (${city}, ${number})` : name);
  });
  return el('label', label, el('select', { name: 'other' }, el('option', { value: '' }, t('form.choose')), names));
}

/**
 * The form stays in the DOM while the user reviews the text, so that no input is lost.
 * @param {Child} above
 * @param {Purpose} purpose
 * @param {Child} [below]
 */
function generator(above, purpose, below) {
  const reading = el('div');
  const back = () => {
    fill(reading);
    filling.hidden = false;
    find(filling, 'input, select').focus();
  };
  /** @param {Values} typed */
  const run = async (typed) => {
    const text = await preview(purpose, typed, back);
    filling.hidden = true;
    showStep(reading, text);
    scrollTo(0, 0);
  };
  const termsForm = form(purpose.fields, { label: t('form.read'), run });
  const filling = el('div', above, el('div.terms-form', card(null, termsForm)), below);
  return [filling, reading];
}

/**
 * @param {Purpose} purpose
 * @param {Values} typed
 * @param {() => void} back
 * @returns {Promise<Child>}
 */
async function preview({ complete, amends }, typed, back) {
  const { values, client, supplier } = complete(typed);
  const { terms, wording } = await readTerms(
    values,
    { client, supplier },
    amends?.present.wording.secret ?? randomHash(),
  );
  const hash = await hashOfTerms(terms);
  const offer = { agreement: amends?.id ?? hash, version: (amends?.present.version ?? 0) + 1, terms, wording };
  /** @type {TermsChange} */
  const change = await read('CheckTerms', { offer });
  const propose = async () => {
    await write('ProposeAgreement', { offer });
    await redraw(null, pathInRole('agreement', { id: offer.agreement }));
  };
  const result = output();
  const decision = card(
    t('preview.title'),
    el('p', t('preview.explained', { names: formatList(change.after.parties.map(nameOf)) })),
    row(
      button({ label: t('preview.propose'), run: propose }, result, { primary: true }),
      el('button', { onclick: back }, t('preview.back')),
    ),
    result,
  );
  return el('div.columns.agreement', el('div.screen', decision), await checkedText(offer.agreement, change, hash));
}
