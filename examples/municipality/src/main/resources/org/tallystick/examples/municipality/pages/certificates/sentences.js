// Shows an approver the full definition, decoded from the call. A label could misstate its age threshold, so both are
// shown.
/** @import { Field, Wording } from './parts.js' */
import { DURATION } from '../../js/client/scalars.js';
import { defineFieldFormats, el, formatDay, lines } from '../kit/kit.js';
import { defineCallSentences } from '../kit/oversight.js';
import { isFromRegister } from './kind-fields.js';
import { worded } from './parts.js';
import { t } from './texts.js';

const MILLIS_IN_A_DAY = 86_400_000;
const SHOWN_DIGITS = 8;

/** @param {string} duration */
function daysIn(duration) {
  return Math.ceil(Number(DURATION.toNumber(duration)) / MILLIS_IN_A_DAY);
}

/** @param {string} hex */
function abbreviated(hex) {
  return hex.slice(0, SHOWN_DIGITS);
}

/** @param {Wording} wording */
function inBothLanguages({ nl, en }) {
  return `${nl} / ${en}`;
}

/**
 * Describes a field's type.
 * @param {Field} field
 * @param {Field[]} fields all of its kind
 * @returns {string}
 */
export function describeType({ name: fieldName, type, identifies, age }, fields) {
  if (age) {
    const date = fields.find(({ name }) => name === age.field);
    return t('kinds.derived', { years: age.years, date: date ? worded(date.label) : age.field });
  }
  const source = isFromRegister(fieldName) ? t(/** @type {any} */ (`source.${fieldName}`)) : t(`type.${type}`);
  return identifies ? t('kinds.identifying', { type: source }) : source;
}

/** @param {{definition: {title: Wording, longest: string, fields: Field[]}}} call */
function describeDefinition({ definition: { title, longest, fields } }) {
  const days = daysIn(longest);
  const described = fields.map((field) => [
    inBothLanguages(field.label),
    el('small.soft', describeType(field, fields)),
  ]);
  return { name: inBothLanguages(title), what: [t('kinds.defines', { days }), lines(described)] };
}

defineCallSentences({ 'certificates.Define': describeDefinition });

defineFieldFormats({
  'OrderedCertificate.request': abbreviated,
  'OrderedCertificate.asker': abbreviated,
  'OrderedCertificate.holderKey': abbreviated,
  'OrderedCertificate.validity': (duration) => String(daysIn(duration)),
  'OrderedCertificate.concerns': (concern) => t(/** @type {any} */ (`concern.${concern}`)),
  'OrderedCertificate.born': formatDay,
  'OrderedCertificate.registered_since': formatDay,
});
