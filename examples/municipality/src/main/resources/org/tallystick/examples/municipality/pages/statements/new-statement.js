// Creates a work statement: choose the agreement and period, then enter hours, upload them, or select a milestone.
/** @import { Child } from '../../parts.js' */
/** @import { Place } from './preview.js' */
/** @import { Heading, Period, Rate, Work } from './types.js' */
import {
  card,
  el,
  formatMoney,
  inputField,
  lines,
  link,
  note,
  pathInRole,
  read,
  redraw,
  selectField,
} from '../kit/kit.js';
import { hoursGrid } from './grid.js';
import { formWithPreview } from './preview.js';
import { t } from './texts.js';
import { uploadPart } from './upload.js';
import { otherParty, periodName, typedQuantity } from './words.js';

/** @typedef {{terms: {milestones: number[]}, wording: {rates: Rate[], milestones: string[]}, firstDay: string}} Basis */
/** @typedef {{heading: Heading, basis: Basis, periods: string[], suggested?: string, left: number}} Form */

/** As `Timesheet.MAX_REMARK`. */
const MAX_REMARK = 500;

/**
 * @param {Record<string, string>} parameters `correct` is the id of the statement to begin with
 * @returns {Promise<Child>}
 */
export async function drawNewStatement({ agreement, period: asked, correct }) {
  if (!agreement) {
    return chooseAgreement();
  }
  /** @type {Form} */
  const { heading, basis, periods, suggested, left } = await read('ShowWorkForm', { agreement });
  const period = periods.includes(asked) ? asked : suggested;
  if (!period) {
    return note('warn', t('new.notBegun', { day: basis.firstDay }));
  }
  const place = { agreement, period };
  /** @type {Period | undefined} */
  const view = correct ? await read('ShowWorkPeriod', place) : undefined;
  const earlier = view?.works.find(({ id }) => id === correct);
  const { rates, milestones } = basis.wording;
  const isMilestone = earlier?.items[0].priced.item.kind === 'MILESTONE';
  const firstDay = [`${period}-01`, basis.firstDay].sort()[1];
  return [
    card(
      heading.title,
      el('p', otherParty(heading), ' · ', t('new.left', { left })),
      periodField(heading, periods, period),
    ),
    earlier && note('warn', t('new.corrects'), earlier.note && el('p', el('q', earlier.note))),
    rates.length > 0 && !isMilestone && card(t('new.type'), typingPart(place, rates, earlier)),
    rates.length > 0 && !isMilestone && card(t('new.upload'), uploadPart(place, rates, firstDay)),
    milestones.length > 0 &&
      (!earlier || isMilestone) &&
      card(t('new.milestone'), milestonePart(place, basis, earlier)),
  ];
}

async function chooseAgreement() {
  /** @type {{agreements: Heading[]}} */
  const { agreements } = await read('ListWork');
  const supplied = agreements.filter(({ takesStatements }) => takesStatements);
  if (supplied.length === 1) {
    return drawNewStatement({ agreement: supplied[0].agreement });
  }
  const choices = supplied.map((heading) => [
    link(pathInRole('new-statement', { agreement: heading.agreement }), heading.title),
    el('small', otherParty(heading)),
  ]);
  return card(t('new.which'), lines(choices, t('new.none')));
}

/**
 * @param {Heading} heading
 * @param {string[]} periods
 * @param {string} chosen
 */
function periodField({ agreement, cycle }, periods, chosen) {
  const names = Object.fromEntries(periods.map((period) => [period, periodName(period, cycle)]));
  const field = selectField(t('new.period'), 'period', names, chosen);
  field.addEventListener('change', ({ target }) => {
    redraw(
      undefined,
      pathInRole('new-statement', { agreement, period: /** @type {HTMLSelectElement} */ (target).value }),
    );
  });
  return field;
}

/**
 * @param {Place} place
 * @param {Rate[]} rates
 * @param {Work} [earlier]
 */
function typingPart(place, rates, earlier) {
  const given = (earlier?.sheet?.lines ?? []).map(({ rate, day = '', parts }) => {
    const item = earlier?.items.find(({ priced }) => priced.item.index === rate);
    return {
      worker: earlier?.sheet?.worker ?? '',
      rate: item?.name ?? '',
      day,
      quantity: typedQuantity(parts, item?.unit),
    };
  });
  const grid = hoursGrid(rates, given);
  return formWithPreview([el('p', t('new.explained')), grid.element], (values) => ({
    operation: 'DraftTyped',
    fields: { ...place, rows: grid.rows(values) },
    place,
  }));
}

/**
 * @param {Place} place
 * @param {Basis} basis
 * @param {Work} [earlier]
 */
function milestonePart(place, { terms, wording }, earlier) {
  const names = wording.milestones.map((name, index) => [index, `${name} (${formatMoney(terms.milestones[index])})`]);
  const fields = [
    selectField(t('new.reached'), 'milestone', Object.fromEntries(names), String(earlier?.items[0].priced.item.index)),
    inputField(t('new.remark'), 'remark', { required: false, maxlength: MAX_REMARK, value: earlier?.sheet?.remark }),
  ];
  return formWithPreview(fields, ({ milestone, remark }) => ({
    operation: 'DraftMilestone',
    fields: { ...place, milestone: Number(milestone), remark },
    place,
  }));
}
