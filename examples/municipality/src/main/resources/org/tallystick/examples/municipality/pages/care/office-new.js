// Opens a case, from an intake or from another organisation, and orders the mother's letter.
/** @import { Child } from '../../parts.js' */
/** @import { CareOptions, CareParty, CareTeam, OfficeCase } from './types.js' */
import {
  card,
  checkbox,
  codeField,
  el,
  form,
  inputField,
  note,
  parseCode,
  read,
  selectField,
  write,
} from '../kit/kit.js';
import { assessmentFields, assessmentOf } from './case-forms.js';
import { letterFields, sendLetter } from './office-letter.js';
import { t } from './texts.js';

/**
 * @param {CareParty[]} parties
 * @returns {Record<string, string>} for a `selectField`
 */
export function namesOf(parties) {
  return Object.fromEntries(parties.map(({ id, name }) => [id, name]));
}

/**
 * Fields for `motherOf`.
 * @param {CareParty[]} insurers
 * @param {OfficeCase} [care]
 * @returns {Child}
 */
export function motherFields(insurers, care) {
  return [
    inputField(t('form.name'), 'name', { value: care?.name }),
    el(
      'div.pair',
      inputField(t('form.street'), 'street', { value: care?.address.street }),
      inputField(t('form.number'), 'number', { value: care?.address.number }),
    ),
    el(
      'div.pair',
      inputField(t('form.postcode'), 'postcode', { value: care?.address.postcode }),
      inputField(t('form.place'), 'place', { value: care?.address.place }),
    ),
    selectField(t('form.insurer'), 'insurer', namesOf(insurers), care?.office.insurer.id),
    el(
      'div.pair',
      inputField(t('form.insured'), 'insured', { value: care?.office.insured }),
      inputField(t('form.due'), 'due', { type: 'date', value: care?.due }),
    ),
  ];
}

/**
 * @param {Record<string, string>} values
 * @returns {object} as `Mother.java`
 */
export function motherOf({ name, street, number, postcode, place, insurer, insured, due }) {
  return { name, address: { street, number, postcode, place }, insurer, insured, due };
}

/**
 * Fields for `teamOf`.
 * @param {CareOptions} options
 * @param {CareTeam} [team]
 * @returns {Child}
 */
export function teamFields({ carers, midwives }, team) {
  const boxes = carers.map(({ person, name }) =>
    checkbox(name, `carer-${person}`, { checked: team?.carers.includes(person) }),
  );
  const choices = {
    '': t('team.noMidwife'),
    ...Object.fromEntries(midwives.map(({ person, name }) => [person, name])),
  };
  return [
    el('fieldset.care-team', el('legend', t('team.carers')), boxes, el('small', t('team.hint'))),
    selectField(t('team.midwife'), 'midwife', choices, team?.midwife),
  ];
}

/**
 * @param {Record<string, string>} values
 * @returns {CareTeam}
 */
export function teamOf(values) {
  const carers = Object.keys(values).flatMap((field) => /^carer-(\w+)$/.exec(field)?.[1] ?? []);
  return { carers, midwife: values.midwife || undefined };
}

/** @returns {Promise<Child>} */
export async function drawNewCase() {
  /** @type {CareOptions} */
  const options = await read('CareChoices');
  if (options.insurers.length === 0) {
    return note('warn', t('new.noAgreement'));
  }
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    const fields = { mother: motherOf(values), assessment: assessmentOf(values), team: teamOf(values) };
    return sendLetter(await write('OpenCareCase', fields), values);
  };
  const fields = [
    card(t('new.mother'), motherFields(options.insurers)),
    card(t('new.indication'), assessmentFields()),
    card(t('team.title'), teamFields(options)),
    card(t('access.title'), letterFields()),
  ];
  return form(fields, { label: t('new.save'), run });
}

/** @returns {Promise<Child>} */
export async function drawTakeOver() {
  /** @type {CareOptions} */
  const options = await read('CareChoices');
  if (options.colleagues.length === 0) {
    return note('warn', t('takeOver.noColleagues'));
  }
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    const fields = { from: values.from, handover: parseCode(values.handover), team: teamOf(values) };
    return sendLetter(await write('TakeOverCare', fields), values);
  };
  const fields = [
    el('p', t('takeOver.hint')),
    selectField(t('takeOver.from'), 'from', namesOf(options.colleagues)),
    codeField(t('takeOver.code'), 'handover'),
    teamFields(options),
    letterFields(),
  ];
  return card(null, form(fields, { label: t('new.save'), run }));
}
