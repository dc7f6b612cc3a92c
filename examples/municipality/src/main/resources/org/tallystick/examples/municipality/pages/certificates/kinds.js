// The certificate kinds, and the form that defines one. Definitions need four-eyes approval.
/** @import { Child } from '../../parts.js' */
/** @import { Field, Kind, ValueType } from './parts.js' */
import {
  card,
  checkbox,
  el,
  ensure,
  find,
  form,
  inputField,
  lines,
  linkButton,
  note,
  pathInRole,
  row,
  saveAndRedraw,
  selectField,
} from '../kit/kit.js';
import { REGISTER_SOURCES, ageField, freeName, isFromRegister } from './kind-fields.js';
import { latestKinds, worded } from './parts.js';
import { describeType } from './sentences.js';
import { t } from './texts.js';

const MAX_FIELDS = 16;
const MAX_DAYS = 1_827;
const MAX_WORDING = 80;
const TYPES = /** @type {const} */ (['TEXT', 'DATE', 'NUMBER', 'YES_NO', 'AGE']);

/** @param {'name' | 'born' | 'address' | 'adult' | 'title'} key */
function example(key) {
  return { nl: t.in('nl')(`example.${key}`), en: t.in('en')(`example.${key}`) };
}

/** @returns {Pick<Kind, 'name' | 'title' | 'fields' | 'days'>} what the form for a new kind begins with */
function exampleKind() {
  /** @type {Field[]} */
  const fields = [
    { name: 'name', label: example('name'), type: 'TEXT', identifies: true },
    { name: 'born', label: example('born'), type: 'DATE', identifies: true },
    { name: 'address', label: example('address'), type: 'TEXT', identifies: false },
    { name: '', label: example('adult'), type: 'YES_NO', identifies: false, age: { field: '', years: 18 } },
  ];
  return { name: '', title: example('title'), fields, days: 90 };
}

/** @returns {Promise<Child>} */
export async function drawKinds() {
  const kinds = await latestKinds();
  return [
    row(linkButton(pathInRole('kind'), t('kinds.new'), { primary: true })),
    kinds.length === 0 && el('p.soft', t('kinds.none')),
    el('div.halves', kinds.map(kindCard)),
  ];
}

/** @param {Kind} kind */
function kindCard({ name, title, version, days, fields }) {
  const described = fields.map((field) => [worded(field.label), el('small.soft', describeType(field, fields))]);
  const change = row(linkButton(pathInRole('kind', { name }), t('kinds.change')));
  return card(worded(title), el('p.soft', t('kinds.terms', { version, days })), lines(described), change);
}

/**
 * @param {Record<string, string>} parameters `name` for the next version of a kind
 * @returns {Promise<Child>}
 */
export async function drawKind({ name }) {
  const kinds = await latestKinds();
  const base = kinds.find((kind) => kind.name === name) ?? exampleKind();
  const groups = el('div', base.fields.map(fieldGroup));
  const add = el('button', { type: 'button', onclick: () => addField(groups) }, t('kind.addField'));
  const controls = [
    note('warn', t('kind.isPublic')),
    wordingFields(t('kind.title'), 'title', base.title, true),
    inputField(t('kind.days'), 'days', { type: 'number', min: 1, max: MAX_DAYS, value: base.days }),
    el('p.soft', t('kind.fieldsExplained')),
    groups,
    el('p', add),
  ];
  /** @param {Record<string, string>} values */
  const run = (values) => {
    const title = wordingOf(values, 'title');
    const taken = kinds.map((kind) => kind.name);
    const kind = { name: base.name || freeName(title.en, taken), title, days: Number(values.days) };
    const fields = typedFields(values, base.fields);
    return saveAndRedraw('DefineCertificateKind', { ...kind, fields }, null, pathInRole('kinds'));
  };
  return card(null, form(controls, { label: t('common.askApproval'), run }));
}

/** @param {HTMLElement} groups */
function addField(groups) {
  if (groups.childElementCount < MAX_FIELDS) {
    const group = fieldGroup(undefined, groups.childElementCount);
    groups.append(group);
    find(group, 'input').focus();
  }
}

/**
 * @param {string} label
 * @param {string} name
 * @param {{nl: string, en: string} | undefined} wording
 * @param {boolean} required
 */
function wordingFields(label, name, wording, required) {
  const inputs = /** @type {const} */ (['nl', 'en']).map((code) =>
    inputField(t(`kind.in.${code}`, { label }), `${name}_${code}`, {
      value: wording?.[code],
      maxlength: MAX_WORDING,
      lang: code,
      required,
    }),
  );
  return el('div.certificate-pair', inputs);
}

/**
 * @param {Record<string, string>} values
 * @param {string} name
 */
function wordingOf(values, name) {
  return { nl: values[`${name}_nl`]?.trim() ?? '', en: values[`${name}_en`]?.trim() ?? '' };
}

/**
 * @param {Field | undefined} field
 * @param {number} index
 */
function fieldGroup(field, index) {
  const types = Object.fromEntries([
    ...Object.keys(REGISTER_SOURCES).map((source) => [source, t(/** @type {any} */ (`source.${source}`))]),
    ...TYPES.map((type) => [type, t(`type.${type}`)]),
  ]);
  const typed = field?.age ? 'AGE' : field?.type;
  const type = selectField(
    t('kind.type'),
    `type${index}`,
    types,
    field && isFromRegister(field.name) ? field.name : typed,
  );
  const age = { type: 'number', min: 1, max: 150, value: field?.age?.years ?? 18 };
  const years = inputField(t('kind.years'), `years${index}`, age);
  const identifies = checkbox(t('kind.identifies'), `identifies${index}`, { checked: field?.identifies });
  const showWhatApplies = () => {
    identifies.hidden = /** @type {HTMLSelectElement} */ (find(type, 'select')).value === 'AGE';
    years.hidden = !identifies.hidden;
  };
  type.addEventListener('change', showWhatApplies);
  showWhatApplies();
  return el(
    'fieldset',
    el('legend', t('kind.field', { number: index + 1 })),
    wordingFields(t('kind.label'), `label${index}`, field?.label, false),
    el('div.certificate-pair', type, years, identifies),
  );
}

/**
 * @param {Record<string, string>} values
 * @param {Field[]} earlier those of the last version, whose names stay, since wallets know a field by its name
 * @returns {Field[]}
 */
function typedFields(values, earlier) {
  /** @type {Field[]} */
  const fields = [];
  const taken = earlier.map(({ name }) => name);
  for (let index = 0; index < MAX_FIELDS; index++) {
    const label = wordingOf(values, `label${index}`);
    if (label.nl || label.en) {
      ensure(label.nl && label.en, 'LabelInOneLanguage');
      const choice = values[`type${index}`];
      const kept = earlier[index]?.name ?? '';
      const ownName = kept && !isFromRegister(kept) ? kept : freeName(label.en, taken);
      const name = isFromRegister(choice) ? choice : ownName;
      const type = isFromRegister(choice) ? REGISTER_SOURCES[choice] : /** @type {ValueType | 'AGE'} */ (choice);
      taken.push(name);
      fields.push(
        type === 'AGE'
          ? ageField(name, label, Number(values[`years${index}`]), fields)
          : { name, label, type, identifies: Object.hasOwn(values, `identifies${index}`) },
      );
    }
  }
  return fields;
}
