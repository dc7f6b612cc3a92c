// A party's invoicing details, as a read-only view and as form fields.
/** @import { Child } from '../../parts.js' */
import { el, facts, inputField, selectField } from '../kit/kit.js';
import { withHint } from './fields.js';
import { t } from './texts.js';

/**
 * As `TermsRecords.Particulars`.
 * @typedef {object} Particulars
 * @property {string} name
 * @property {string} street
 * @property {string} postcode
 * @property {string} city
 * @property {'OIN' | 'KVK'} kind
 * @property {string} number
 * @property {string} vatNumber empty if it has none
 * @property {string} iban
 */

/**
 * @param {Particulars} particulars
 * @returns {HTMLElement}
 */
export function particularsFacts({ name, street, postcode, city, kind, number, vatNumber, iban }) {
  return facts(
    [t('particulars.name'), name],
    [t('particulars.address'), `${street}, ${postcode} ${city}`],
    [t(`register.${kind}`), number],
    [t('particulars.vatNumber'), vatNumber || t('particulars.none')],
    [t('particulars.iban'), iban.replace(/.{4}(?=.)/g, '$& ')],
  );
}

/**
 * @param {Partial<Particulars>} [present] is filled in
 * @returns {Child}
 */
export function particularsFields(present = {}) {
  const kinds = { KVK: t('register.KVK'), OIN: t('register.OIN') };
  /** @type {(name: keyof Particulars, label: Child, maxlength: number, required?: boolean) => HTMLElement} */
  const field = (name, label, maxlength, required = true) =>
    inputField(label, name, { value: present[name], maxlength, required });
  return [
    field('name', t('particulars.name'), 90),
    field('street', t('particulars.street'), 90),
    el('div.pair', field('postcode', t('particulars.postcode'), 10), field('city', t('particulars.city'), 50)),
    selectField(t('particulars.kind'), 'kind', kinds, present.kind),
    field('number', withHint(t('particulars.number'), t('particulars.numberHint')), 30),
    field('vatNumber', withHint(t('particulars.vatNumber'), t('particulars.vatHint')), 20, false),
    field('iban', t('particulars.iban'), 40),
  ];
}

/**
 * @param {Record<string, string>} values of a form with `particularsFields`
 * @returns {Particulars}
 */
export function typedParticulars({ name, street, postcode, city, kind, number, vatNumber, iban }) {
  return { name, street, postcode, city, kind: kind === 'OIN' ? 'OIN' : 'KVK', number, vatNumber, iban };
}
