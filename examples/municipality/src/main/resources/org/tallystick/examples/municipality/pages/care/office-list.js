// The office's case list, showing what each case is waiting for.
/** @import { Child } from '../../parts.js' */
/** @import { OfficeCase } from './types.js' */
import {
  badge,
  card,
  dataTable,
  form,
  formatDay,
  inputField,
  link,
  linkButton,
  pathTo,
  read,
  row,
} from '../kit/kit.js';
import { formatHours, today } from './hours.js';
import { t } from './texts.js';

/**
 * @param {OfficeCase} care
 * @returns {HTMLElement} the first thing that applies
 */
export function standingBadge({ phase, hasConsent, hours, visits, indication, office }) {
  const isBilled = phase !== 'OPEN' && office.billing.quarters === hours.accepted;
  /** @type {[unknown, string, string][]} */
  const standings = [
    [phase === 'ON_PAPER', 'good', t('standing.onPaper')],
    [office.billing.isUnderWay, 'good', t('standing.atInsurer')],
    [office.access.state === 'CONTESTED', 'bad', t('standing.contested')],
    [isBilled, 'good', t('standing.billed')],
    [
      phase === 'OPEN' && ['NO_LETTER', 'OUTDATED', 'BLOCKED'].includes(office.access.state),
      'bad',
      t('standing.needsLetter'),
    ],
    [!hasConsent, 'bad', t('standing.noConsent')],
    [office.held, 'bad', t('standing.held')],
    [phase !== 'OPEN', 'good', t('standing.closed')],
    [office.moveTo && !office.handover, 'warn', t('standing.moves')],
    [!indication.born, 'good', t('standing.expecting')],
    [visits.some(({ line }) => line.answer === 'OPEN'), 'warn', t('standing.waiting')],
    [indication.lastDay && indication.lastDay < today(), 'warn', t('standing.over')],
  ];
  const [, tone, text] = standings.find(([applies]) => applies) ?? [true, 'good', t('standing.running')];
  return badge(tone, text);
}

/**
 * The cases that need work, and a search for the others.
 * @returns {Promise<Child>}
 */
export async function drawCases() {
  const results = card(null, await casesTable(''));
  const search = form(inputField(t('cases.search'), 'search', { required: false, type: 'search' }), {
    label: t('cases.find'),
    run: async (values) => results.replaceChildren(await casesTable(values.search)),
  });
  return [
    row(linkButton('care/new', t('new.title'), { primary: true }), linkButton('care/take-over', t('takeOver.title'))),
    results,
    card(null, search),
  ];
}

/** @param {string} search stays out of the address, since it is a name */
async function casesTable(search) {
  /** @type {OfficeCase[]} */
  const rows = await read('ListCareCases', { search });
  /** @param {OfficeCase} care */
  const dayOf = (care) => care.indication.born ?? care.due;
  return dataTable({
    name: t('cases.title'),
    empty: t('cases.none'),
    rows,
    columns: [
      {
        title: t('form.name'),
        value: ({ name }) => name,
        show: ({ id, name }) => link(pathTo('care/case', { id }), name),
      },
      { title: t('cases.day'), value: dayOf, show: (care) => formatDay(dayOf(care)) },
      {
        title: t('hours.accepted'),
        value: ({ hours }) => hours.accepted,
        show: ({ hours }) => formatHours(hours.accepted),
      },
      { title: t('hours.left'), value: ({ hours }) => hours.left, show: ({ hours }) => formatHours(hours.left) },
      { title: t('cases.standing'), show: standingBadge },
    ],
  });
}
