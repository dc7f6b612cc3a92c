// The work statements of one period, with their totals and signing of the selected ones.
/** @import { Child } from '../../parts.js' */
/** @import { Codes, Period, Work } from './types.js' */
import {
  buttons,
  card,
  checkbox,
  el,
  facts,
  fill,
  formatMoney,
  keyFigures,
  lines,
  link,
  linkButton,
  note,
  pathInRole,
  read,
  row,
  sum,
} from '../kit/kit.js';
import { decide, disputePart, withdrawalPart } from './decisions.js';
import { statementPart } from './statement.js';
import { t } from './texts.js';
import { counts, otherParty, periodName, signedCents, workName } from './words.js';

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawPeriod({ agreement, period }) {
  /** @type {Period} */
  const view = await read('ShowWorkPeriod', { agreement, period });
  const { heading, works } = view;
  const decision = heading.isSupplier ? 'APPROVE' : 'ACCEPT';
  const signable = works.filter(({ decisions }) => decisions.includes(decision));
  const ticked = new Set(signable.filter(({ warnings }) => warnings.length === 0));
  const summary = el('p', { role: 'status' });
  const summarise = () =>
    fill(summary, t('sign.summary', { count: ticked.size, total: sum([...ticked].map(signedCents)) }));

  /** @param {Work} work */
  function titleOf(work) {
    /** @param {{target: HTMLInputElement}} event */
    const onchange = ({ target }) => {
      ticked[target.checked ? 'add' : 'delete'](work);
      summarise();
    };
    const name = workName(work, works);
    return signable.includes(work)
      ? checkbox(name, `work${works.indexOf(work)}`, { checked: ticked.has(work), onchange })
      : el('b', name);
  }

  summarise();
  const ordered = [...works].sort(
    (first, second) => rank(first) - rank(second) || workName(first, works).localeCompare(workName(second, works)),
  );
  return [
    headCard(view, period),
    view.isStopped && note('warn', t('period.stopped')),
    el(
      'div.statements',
      card(
        t('list.tab'),
        lines(
          ordered.map((work) => statementPart(work, view, titleOf(work))),
          t('period.empty'),
        ),
        allAtOnce(works),
      ),
    ),
    signable.length > 0 &&
      card(
        t('sign.title'),
        el('p', t(`sign.meaning.${decision}`)),
        summary,
        el('div.signing', buttons({ label: t(`sign.${decision}`), run: () => decide(decision, [...ticked]) })),
      ),
    heading.takesStatements && row(linkButton(pathInRole('new-statement', { agreement, period }), t('period.add'))),
  ];
}

/**
 * Items that need action sort first, and completed ones last.
 * @param {Work} work
 */
function rank({ decisions, wish, row: { state } }) {
  if (decisions.length > 0 || wish) {
    return 0;
  }
  return counts(state) ? 1 : 2;
}

/** @param {Work[]} works */
function allAtOnce(works) {
  const toDispute = works.filter(({ decisions }) => decisions.includes('DISPUTE'));
  const toWithdraw = works.filter(({ decisions }) => decisions.includes('WITHDRAW'));
  return (toDispute.length > 1 && disputePart(toDispute)) || (toWithdraw.length > 1 && withdrawalPart(toWithdraw));
}

/**
 * @param {Period} view
 * @param {string} period
 */
function headCard({ heading, works, left, budgetLeft, mandate, clientCodes, supplierCodes }, period) {
  const total = sum(works.filter(({ row: { state } }) => counts(state)).map(signedCents));
  const figures = [
    [t('period.total'), total],
    [t('period.left'), left],
    [t('period.budgetLeft', { year: period.slice(0, 4) }), budgetLeft],
  ].flatMap(([name, cents]) => (cents == null ? [] : [[name, formatMoney(cents)]]));
  return card(
    `${heading.title}, ${periodName(period, heading.cycle)}`,
    el('p', otherParty(heading), ' · ', link(pathInRole('agreement', { id: heading.agreement }), t('period.terms'))),
    keyFigures(...figures),
    facts(
      [t('period.clientCodes'), codesOf(clientCodes)],
      [t('period.supplierCodes'), codesOf(supplierCodes)],
      [t('period.mandate'), mandate > 0 ? t('period.mandateOf', { mandate }) : null],
    ),
  );
}

/** @param {Codes} codes */
function codesOf({ account, costCentre }) {
  const given = [account && t('period.account', { account }), costCentre && t('period.costCentre', { costCentre })];
  return given.filter(Boolean).join(', ') || null;
}
