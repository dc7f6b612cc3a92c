// Formats a verification result and the age of the trust data. Does not use the DOM.
import { safeText } from '../../js/client/errors.js';
import { DATE } from '../../js/client/scalars.js';
import { DAY, HOUR, MINUTE, SECOND, findOrganisationName, formatDay, formatMoment, language } from '../kit/kit.js';
import { namesSubject } from './format/verdict.js';
import { t } from './texts.js';

/** @import { Statement, Verdict } from './format/verdict.js' */

/** Older trust data causes a warning instead of a green result. */
const FRESH = DAY;
const CLOCK_TOLERANCE = 5 * MINUTE;
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * Isolates issuer-supplied text, so that it cannot hide or reorder the surrounding text.
 * @param {string} text
 */
function contained(text) {
  return RIGHT_TO_LEFT.test(text) ? `\u2068${safeText(text)}\u2069` : safeText(text);
}

/** @param {Statement['shown'][number]} shown */
function isTooYoung({ field, value }) {
  return field.age !== undefined && value === 'false';
}

/**
 * @param {Statement['shown'][number]} shown
 * @returns {string}
 */
export function valueInWords({ field, value }) {
  if (isTooYoung({ field, value })) {
    return t('value.notAtIssue');
  }
  if (field.type === 'YES_NO') {
    return t(value === 'true' ? 'value.yes' : 'value.no');
  }
  // A register may contain 1960-00-00 for an unknown birthday.
  return field.type === 'DATE' && DATE.toNumber(value) !== undefined ? formatDay(value) : contained(value);
}

/**
 * The detail lines. Undisclosed fields are listed too, so that they are not mistaken for confirmed.
 * @param {Statement} statement
 * @returns {[string, string][]} label and value
 */
export function factsInWords({ kind, shown, issuedAt, validUntil }) {
  /** @type {[string, string][]} */
  const fields = kind.fields.map((field) => {
    const item = shown.find((candidate) => candidate.field === field);
    return [contained(field.label[language]), item ? valueInWords(item) : t('value.hidden')];
  });
  return [
    [t('fact.issuer'), findOrganisationName(kind.issuer) ?? contained(kind.issuer)],
    ...fields,
    [t('fact.issued'), formatMoment(issuedAt * SECOND)],
    [t('fact.ends'), formatMoment(validUntil * SECOND)],
  ];
}

/** @param {Statement | undefined} statement */
function namesIn(statement) {
  const identifying = statement?.shown.filter(({ field }) => field.identifies) ?? [];
  return identifying.map(valueInWords).join(', ');
}

/** @param {Statement} statement of a valid certificate */
function forWhom(statement) {
  const names = namesIn(statement);
  const isNamedToo = statement.subject === 'PROVEN' && namesSubject(statement.kind, statement.shown);
  return isNamedToo ? t('whom.provenAndNamed', { names }) : t(`whom.${statement.subject}`, { names });
}

/**
 * An issuer chooses the name in its definition. So unless the town's settings name the issuer, the id that the
 * governors assigned follows it.
 * @param {Statement['kind']} kind
 */
function issuerInWords({ issuer, issuerName }) {
  return findOrganisationName(issuer) ?? `${contained(issuerName[language])} (${contained(issuer)})`;
}

/**
 * The verdict as one sentence: valid or not, for whom, and as of when. The summary precedes the first colon.
 * @param {Verdict} verdict
 * @param {number} asOf the time of the knowledge, in Unix milliseconds
 * @returns {string}
 */
export function verdictInWords({ outcome, statement }, asOf) {
  const names = namesIn(statement);
  const certificate = names ? t('certificate.of', { names }) : t('certificate.this');
  if (!statement) {
    return t(`verdict.${outcome}`, { asOf, certificate });
  }
  return t(`verdict.${outcome}`, {
    asOf,
    certificate,
    title: contained(statement.kind.title[language]),
    issuer: issuerInWords(statement.kind),
    whom: forWhom(statement),
    from: statement.issuedAt * SECOND,
  });
}

/**
 * @param {number} asOf the time of the knowledge
 * @param {number} now
 * @returns {boolean}
 */
export function isStale(asOf, now) {
  return now - asOf > FRESH;
}

/**
 * @param {number} asOf the time of the knowledge
 * @param {number} now
 * @returns {boolean} whether the device's clock is so wrong that the age of the knowledge is not known
 */
export function isClockBehind(asOf, now) {
  return asOf - now > CLOCK_TOLERANCE;
}

/**
 * Green requires a valid certificate that identifies its subject, and fresh trust data. A genuine "not yet 18" or a
 * certificate with no disclosed fields is not green, because a hurried user sees only the colour.
 * @param {Verdict} verdict
 * @param {number} asOf
 * @param {number} now
 * @returns {'good' | 'warn' | 'bad'}
 */
export function toneOf({ outcome, statement }, asOf, now) {
  if (outcome !== 'VALID' || !statement) {
    return 'bad';
  }
  const { subject, shown } = statement;
  const needsCare = subject === 'NOT_SHOWN' || shown.length === 0 || shown.some(isTooYoung);
  return needsCare || isStale(asOf, now) || isClockBehind(asOf, now) ? 'warn' : 'good';
}

/**
 * @param {number} asOf
 * @param {number} now
 * @returns {string} such as "3 hours old"
 */
export function ageInWords(asOf, now) {
  const age = now - asOf;
  if (age >= DAY) {
    return t('age.days', { count: Math.floor(age / DAY) });
  }
  if (age >= HOUR) {
    return t('age.hours', { count: Math.floor(age / HOUR) });
  }
  return age >= MINUTE ? t('age.minutes', { count: Math.floor(age / MINUTE) }) : t('age.seconds');
}
