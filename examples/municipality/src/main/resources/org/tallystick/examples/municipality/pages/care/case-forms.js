// Forms shared by the office, carer and midwife roles.
/** @import { Child } from '../../parts.js' */
/** @import { Assessment, CaseView, VisitView } from './types.js' */
import { disclosure, el, form, inputField, saveAndRedraw, selectField } from '../kit/kit.js';
import { randomHash } from './hashes.js';
import { parseQuarters, today, typedHours, typedTimes, visitTimes } from './hours.js';
import { t } from './texts.js';

const QUARTER_IN_SECONDS = 900;

/** @type {Record<string, number>} in quarters */
const BASIC = { BREAST: 196, BOTTLE: 180 };

/** @type {Assessment} */
const USUAL = { feeding: 'BREAST', quarters: BASIC.BREAST, days: 8 };

/**
 * A step of `ChangeCare`.
 * @param {string} type the name of a record in `CareStep.java`
 * @param {object} [fields]
 * @returns {object}
 */
export function step(type, fields = {}) {
  return { _type: type, ...fields };
}

/**
 * Executes a step and re-renders the screen.
 * @param {{id: string}} care
 * @param {string} type
 * @param {object} [fields]
 * @param {string} [message]
 * @returns {Promise<void>}
 */
export function takeStep({ id }, type, fields, message) {
  return saveAndRedraw('ChangeCare', { id, steps: [step(type, fields)] }, message);
}

/**
 * Fields for `assessmentOf`. Changing the feeding method adjusts the hours by the difference in basic hours.
 * @param {Assessment} [assessment]
 * @returns {Child}
 */
export function assessmentFields({ feeding, quarters, days } = USUAL) {
  const feedings = { BREAST: t('form.breast'), BOTTLE: t('form.bottle') };
  const choice = selectField(t('form.feeding'), 'feeding', feedings, feeding);
  const hours = inputField(t('form.hours'), 'hours', { type: 'number', step: 0.01, value: typedHours(quarters) });
  choice.addEventListener('change', ({ target }) => {
    const chosen = /** @type {HTMLSelectElement} */ (target).value;
    hours.getElementsByTagName('input')[0].value = typedHours(quarters + BASIC[chosen] - BASIC[feeding]);
  });
  return [choice, el('div.pair', hours, selectField(t('form.days'), 'days', { 8: '8', 9: '9', 10: '10' }, `${days}`))];
}

/**
 * @param {Record<string, string>} values
 * @returns {Assessment}
 */
export function assessmentOf({ feeding, hours, days }) {
  return { feeding, quarters: parseQuarters(hours), days: Number(days) };
}

/**
 * @param {CaseView} care
 * @returns {HTMLElement}
 */
export function assessForm(care) {
  const { born = today(), assessment } = care.indication;
  return form([inputField(t('form.born'), 'born', { type: 'date', value: born }), assessmentFields(assessment)], {
    label: t('assess.save'),
    run: (values) => takeStep(care, 'AssessAgain', { assessment: assessmentOf(values), born: values.born }),
  });
}

/**
 * Forms that change the indication after the birth has been recorded.
 * @param {CaseView} care
 * @returns {Child}
 */
export function indicationForms(care) {
  /** @type {(isInHospital: boolean) => (values: Record<string, string>) => Promise<void>} */
  const enter =
    (isInHospital) =>
    ({ stay }) =>
      takeStep(care, 'EnterHospitalDay', { day: stay, isInHospital });
  const hospital = form(
    [el('p', t('hospital.hint')), inputField(t('form.day'), 'stay', { type: 'date', value: today() })],
    { label: t('hospital.add'), run: enter(true) },
    ...(care.indication.hospital.length > 0 ? [{ label: t('hospital.remove'), run: enter(false) }] : []),
  );
  return [disclosure(t('hospital.title'), hospital), disclosure(t('assess.again'), assessForm(care))];
}

/**
 * Fields for `visitTimes`.
 * @param {{day: string, from?: string, until?: string}} [filled]
 * @returns {Child}
 */
export function visitFields({ day, from, until } = { day: today() }) {
  const time = { type: 'time', step: QUARTER_IN_SECONDS, title: t('form.quarters') };
  return [
    inputField(t('form.day'), 'day', { type: 'date', value: day }),
    el(
      'div.pair',
      inputField(t('form.from'), 'from', { ...time, value: from }),
      inputField(t('form.until'), 'until', { ...time, value: until }),
    ),
    el('p.soft', t('form.quarters')),
  ];
}

/**
 * The correction form below a visit's last line.
 * @param {CaseView} care
 * @param {VisitView} visit
 * @returns {Child}
 */
export function correctionForm(care, { line }) {
  if (care.visits.filter((other) => other.line.visit === line.visit).at(-1)?.line.id !== line.id) {
    return null;
  }
  const known = { id: randomHash(), corrects: line.visit, carer: line.carer };
  /** @param {{start: string, quarters: number}} times */
  const correct = (times) => takeStep(care, 'EnterVisit', { ...known, ...times }, t('correct.done'));
  return disclosure(
    t('correct.title'),
    form(
      visitFields(typedTimes(line)),
      { label: t('correct.save'), run: (values) => correct(visitTimes(values)) },
      { label: t('correct.strike'), run: () => correct({ start: line.start, quarters: 0 }) },
    ),
  );
}
