// A verdict, and the age of the checker's knowledge, in words. Nothing here needs a document.
import { DATE } from '../../js/client/scalars.js';
import { DAY, HOUR, MINUTE, SECOND, formatDay, language } from '../kit/kit.js';
import { t } from './texts.js';

/** @import { Statement, Verdict } from './format/verdict.js' */

/** Older knowledge gets a warning, and no green verdict. */
const FRESH = DAY;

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
  // A register can have 1960-00-00 for a birthday that is not known.
  return field.type === 'DATE' && DATE.toNumber(value) !== undefined ? formatDay(value) : value;
}

/** @param {Statement | undefined} statement */
function namesIn(statement) {
  const identifying = statement?.shown.filter(({ field }) => field.identifies) ?? [];
  return identifying.map(valueInWords).join(', ');
}

/** @param {Statement} statement of a valid certificate */
function forWhom(statement) {
  const names = namesIn(statement);
  const isNamedToo = statement.subject === 'PROVEN' && names !== '';
  return isNamedToo ? t('whom.provenAndNamed', { names }) : t(`whom.${statement.subject}`, { names });
}

/**
 * The one sentence: valid or not, for whom, and as of when. Its first colon follows the gist.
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
  const { title, issuerName, issuer } = statement.kind;
  return t(`verdict.${outcome}`, {
    asOf,
    certificate,
    title: title[language],
    // An issuer chooses its own name. Only the one in brackets is given by the ledger's governors.
    issuer: `${issuerName[language]} (${issuer})`,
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
 * Green is only for a valid certificate that shows whose it is, by fresh knowledge. A genuine "not yet 18" is not
 * green either: a reader in a hurry sees only the colour.
 * @param {Verdict} verdict
 * @param {number} asOf
 * @param {number} now
 * @returns {'good' | 'warn' | 'bad'}
 */
export function toneOf({ outcome, statement }, asOf, now) {
  if (outcome !== 'VALID') {
    return 'bad';
  }
  const needsCare = statement?.subject === 'NOT_SHOWN' || statement?.shown.some(isTooYoung) || isStale(asOf, now);
  return needsCare ? 'warn' : 'good';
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
