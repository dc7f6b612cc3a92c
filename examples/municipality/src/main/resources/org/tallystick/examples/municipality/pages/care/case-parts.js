// The parts of a case that all four roles see.
/** @import { Child } from '../../parts.js' */
/** @import { CaseView, VisitView } from './types.js' */
import { DAY, badge, card, el, facts, formatDay, formatList, lines } from '../kit/kit.js';
import { formatHours, formatVisit, visitWords } from './hours.js';
import { t } from './texts.js';

const TONES = { OPEN: 'warn', ACCEPTED: 'good', SILENT: 'good', REJECTED: 'bad', REPLACED: 'bad' };

/**
 * @param {CaseView} care
 * @returns {string}
 */
export function addressLine({ address }) {
  return `${address.street} ${address.number}, ${address.place}`;
}

/**
 * The remaining hours and their calculation.
 * @param {CaseView} care
 * @returns {HTMLElement}
 */
export function hoursCard({ hours, indication, phase, due }) {
  /** @type {(label: string, sign: string, quarters: number) => Child[]} */
  const term = (label, sign, quarters) => [label, quarters > 0 ? `${sign} ${formatHours(quarters)}` : undefined];
  const given = hours.accepted + hours.waiting;
  const isOpen = phase === 'OPEN';
  return card(
    isOpen ? t('hours.left') : t('hours.received'),
    el('p.figure.care-left', formatHours(isOpen ? hours.left : hours.accepted)),
    el('progress', { max: given + hours.left || 1, value: given, 'aria-label': t('hours.received') }),
    el(
      'div.sums',
      facts(
        [t('hours.indicated'), formatHours(hours.indicated)],
        term(t('hours.extra'), '+', hours.extra),
        term(t('hours.hospital'), '−', hours.hospital),
        term(t('hours.elsewhere'), '−', hours.elsewhere),
        term(t('hours.accepted'), '−', hours.accepted),
        term(t('hours.waiting'), '−', hours.waiting),
      ),
    ),
    el(
      'p.soft',
      indication.born && indication.lastDay
        ? t('hours.days', { first: indication.born, last: indication.lastDay })
        : t('hours.due', { due }),
    ),
    indication.hospital.length > 0 &&
      el('p.soft', t('hours.hospitalDays', { days: formatList(indication.hospital.map((day) => formatDay(day))) })),
    indication.extras.map(({ midwife, quarters, reason }) =>
      el('p.soft', t('hours.word', { midwife, hours: formatHours(quarters), reason })),
    ),
  );
}

/**
 * When, how long and by whom, and what is unusual about the line.
 * @param {VisitView} visit
 * @param {CaseView} care
 * @param {Child} [answer] shown next to the times
 * @returns {Child}
 */
export function visitText({ line, carer, silentFrom }, care, answer) {
  const { day, times } = visitWords(line);
  const before = care.visits.slice(
    0,
    care.visits.findIndex((other) => other.line.id === line.id),
  );
  const corrected = before.filter((other) => other.line.visit === line.visit).at(-1)?.line;
  const isLate = !corrected && Date.parse(line.enteredAt) - Date.parse(line.start) > 2 * DAY;
  const remarks = [
    corrected && t('visit.corrects', { visit: formatVisit(corrected) }),
    line.byOffice && t('visit.byOffice'),
    isLate && t('visit.late', { at: line.enteredAt }),
    silentFrom && t('visit.silentFrom', { at: silentFrom }),
  ];
  const hours = line.quarters > 0 ? formatHours(line.quarters) : t('visit.none');
  return el(
    'div.care-visit',
    el('b', day),
    el('div.care-times', el('b', times), answer),
    el('div', t('visit.by', { hours, carer })),
    remarks.filter(Boolean).map((remark) => el('small', remark)),
  );
}

/**
 * The lines of the log, the last visit first.
 * @param {CaseView} care
 * @param {VisitView[]} visits
 * @param {(visit: VisitView) => Child} [below] content shown under a line
 * @returns {HTMLElement}
 */
export function visitsCard(care, visits, below) {
  const sorted = [...visits]
    .reverse()
    .sort((first, other) => Date.parse(other.line.start) - Date.parse(first.line.start));
  const items = sorted.map((visit) => {
    const { answer } = visit.line;
    const shown = !visit.counts && (answer === 'ACCEPTED' || answer === 'SILENT') ? 'REPLACED' : answer;
    return [visitText(visit, care, badge(TONES[shown], t(`answer.${shown}`))), below?.(visit)];
  });
  return card(t('visits.title'), lines(items, t('visits.none')));
}
