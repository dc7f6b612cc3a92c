// The agreed, completed, disputed, billed, paid and remaining amounts of each agreement.
/** @import { Column } from '../kit/kit.js' */
/** @import { AgreementFigures, FigureName } from './figures.js' */
import { badge, dataTable, el, formatMoney, link, moneyColumn, pathInRole, svg } from '../kit/kit.js';
import { sharesOf } from './figures.js';
import { t } from './texts.js';

const PAGE_SIZE = 10;
const STAGES = /** @type {const} */ (['done', 'billed', 'paid']);

/** @type {FigureName[]} */
const SHOWN = ['agreed', 'done', 'disputed', 'billed', 'paid', 'left'];

/**
 * @param {string} name
 * @param {AgreementFigures[]} agreements
 * @returns {HTMLElement}
 */
export function standingsTable(name, agreements) {
  /** @type {Column<AgreementFigures>[]} */
  const columns = [
    { title: t('standing.agreement'), value: ({ title }) => title, show: agreementCell },
    ...SHOWN.map((figure) => ({
      ...moneyColumn(t(`standing.${figure}`), (/** @type {AgreementFigures} */ each) => each.figures[figure]),
      show: (/** @type {AgreementFigures} */ each) => figureCell(each, figure),
    })),
  ];
  const rows = [...agreements.filter((each) => !isOver(each)), ...agreements.filter(isOver)];
  const legend = STAGES.map((stage) => el('li', el(`span.stage-${stage}`), t(`standing.${stage}`)));
  return el(
    'div.overview-standings',
    el('p.soft', t('standing.explained')),
    el('ul.overview-legend', { 'aria-hidden': 'true' }, legend),
    dataTable({ name, columns, rows, pageSize: PAGE_SIZE, exportAs: name }),
  );
}

/** @param {AgreementFigures} agreement */
function isOver({ phase, isTransferred }) {
  return isTransferred || phase === 'ENDED';
}

/** @param {AgreementFigures} agreement */
function agreementCell({ id, title, counterpart, phase, isTransferred, figures }) {
  const standing = isTransferred ? 'TRANSFERRED' : phase;
  return [
    link(pathInRole('agreement', { id }), title || t('standing.untitled')),
    standing !== 'RUNNING' && [' ', badge('warn', t(`standingPhase.${standing}`))],
    el('div.soft', counterpart),
    meter(figures),
  ];
}

/**
 * Hidden from screen readers, because the adjacent numbers give the same information.
 * @param {Record<FigureName, number>} figures
 */
function meter(figures) {
  const shares = sharesOf(figures);
  const bars = STAGES.map((stage) => svg('rect', { class: `stage-${stage}`, width: shares[stage], height: 1 }));
  const attributes = { class: 'overview-meter', viewBox: '0 0 100 1', preserveAspectRatio: 'none' };
  return svg('svg', { ...attributes, 'aria-hidden': 'true' }, ...bars);
}

/**
 * @param {AgreementFigures} agreement
 * @param {FigureName} figure
 */
function figureCell({ id, figures }, figure) {
  const amount = formatMoney(figures[figure]);
  const { awaiting, byOthers } = figures;
  if (figures[figure] === 0) {
    return el('span.soft', amount);
  } else if (figure === 'billed') {
    return link(pathInRole('invoices', { agreement: id }), amount);
  } else if (figure === 'disputed') {
    return link(pathInRole('statements', { agreement: id }), amount);
  } else if (figure === 'done' && awaiting > 0) {
    return [amount, el('small', t('standing.awaiting', { awaiting }))];
  }
  return [amount, figure === 'agreed' && byOthers > 0 && el('small', t('standing.byOthers', { byOthers }))];
}
