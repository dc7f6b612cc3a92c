// The form for creating or updating a family.
/** @import { Child } from '../../parts.js' */
/** @import { Family, Member } from './places.js' */
import { listSchemes } from '../common/town.js';
import { addressText, isWithheld } from '../common/words.js';
import {
  card,
  checkbox,
  disclosure,
  el,
  form,
  inputField,
  pathTo,
  read,
  row,
  saveAndRedraw,
  selectField,
} from '../kit/kit.js';
import { placeOptions } from './member.js';
import { schemeBoxes, tickedSchemes } from './parts.js';
import { t } from './texts.js';

const MAX_NAME = 70;

/**
 * @param {Record<string, string>} parameters `id` is the family's dossier, if it has one
 * @returns {Promise<Child>}
 */
export async function drawFamilyForm({ id }) {
  /** @type {Family | undefined} */
  const family = id ? await read('ShowFamily', { id }) : undefined;
  const fields = [
    householdFields(family),
    parentFields(0, family),
    parentFields(1, family),
    membersPart(family?.members ?? []),
    !family && schemeBoxes(await listSchemes()),
  ];
  /** @param {Record<string, string>} values */
  const run = (values) => {
    const typed = typedFamily(values);
    if (family) {
      const edit = { id, version: family.version, family: typed };
      return saveAndRedraw('EditFamily', edit, undefined, pathTo('office/family', { id }));
    }
    const wish = { family: typed, iban: values.iban, schemes: tickedSchemes(values) };
    return saveAndRedraw('NewFamily', wish, undefined, 'office/families');
  };
  return el('div.family-form', card(null, form(fields, { label: t('form.ask'), run })));
}

/** @param {Family['address']} address the server keeps the address on file if it gets the mask back */
function addressValue(address) {
  return isWithheld(address) ? address.street : addressText(address);
}

/** @param {Family} [family] */
function householdFields(family) {
  return [
    el(
      'div.pair',
      inputField(t('common.clientNumber'), 'clientNumber', { value: family?.clientNumber }),
      inputField(t('form.income'), 'income', { type: 'number', min: 0, max: 999, value: family?.income }),
    ),
    inputField(t('form.address'), 'address', { value: family && addressValue(family.address) }),
    family && isWithheld(family.address) && el('p.soft', t('form.withheld')),
    !family && inputField(t('form.iban'), 'iban', { required: false }),
  ];
}

/**
 * @param {number} index
 * @param {Family} [family]
 */
function parentFields(index, family) {
  const parent = family?.parents[index];
  const fields = [
    inputField(t('common.name'), `parent${index}`, { value: parent?.name, required: index === 0, maxlength: MAX_NAME }),
    inputField(t('form.parentBsn'), `parentBsn${index}`, { value: parent?.bsn, required: false, inputmode: 'numeric' }),
    inputField(t('form.letterTo'), `letterTo${index}`, {
      value: parent?.address && addressValue(parent.address),
      required: false,
    }),
    parent && checkbox(t('form.otherPerson'), `other${index}`),
    parent && index > 0 && el('p.soft', t('form.howToRemove')),
  ];
  const title = index === 0 ? t('form.firstParent') : t('common.secondParent');
  return index === 0 || parent ? el('fieldset', el('legend', title), fields) : disclosure(t('form.addParent'), fields);
}

/** @param {Member[]} members */
function membersPart(members) {
  let count = members.length;
  const list = el(
    'div',
    members.map((member, index) => memberFields(index, member)),
  );
  const add = () => {
    const fields = memberFields(count++);
    list.append(fields);
    fields.querySelector('input')?.focus();
  };
  return [list, row(el('button', { type: 'button', onclick: add }, t('form.addMember')))];
}

/**
 * @param {number} index
 * @param {Member} [member]
 * @returns {HTMLElement}
 */
function memberFields(index, member) {
  const remove = el('button', { type: 'button', onclick: () => fields.remove() }, t('form.removeMember'));
  /** @type {HTMLElement} */
  const fields = el(
    'fieldset',
    el('legend', member?.name ?? t('form.newMember')),
    el(
      'div.pair',
      inputField(t('common.name'), `name${index}`, { value: member?.name, maxlength: MAX_NAME }),
      inputField(t('common.bsn'), `bsn${index}`, { value: member?.bsn, inputmode: 'numeric' }),
    ),
    el(
      'div.pair',
      inputField(t('common.born'), `born${index}`, { type: 'date', value: member?.born }),
      selectField(t('form.place'), `self${index}`, placeOptions(), member?.self),
    ),
    member && el('input', { type: 'hidden', name: `knownAs${index}`, value: member.bsn }),
    !member?.rights.length && row(remove),
  );
  return fields;
}

/**
 * @param {Record<string, string>} values
 * @returns {object} as `FamilyOperations.FamilyForm`
 */
function typedFamily(values) {
  const parents = [0, 1]
    .filter((index) => index === 0 || values[`parent${index}`].trim())
    .map((index) => ({
      name: values[`parent${index}`],
      address: values[`letterTo${index}`],
      bsn: values[`parentBsn${index}`].trim() || undefined,
      isOtherPerson: `other${index}` in values,
    }));
  const members = Object.keys(values)
    .filter((key) => /^bsn\d+$/.test(key))
    .map((key) => key.slice('bsn'.length))
    .map((index) => ({
      knownAs: values[`knownAs${index}`],
      bsn: values[`bsn${index}`],
      name: values[`name${index}`],
      born: values[`born${index}`],
      self: values[`self${index}`] || undefined,
    }));
  return {
    clientNumber: values.clientNumber,
    address: values.address,
    income: Number(values.income),
    parents,
    members,
  };
}
