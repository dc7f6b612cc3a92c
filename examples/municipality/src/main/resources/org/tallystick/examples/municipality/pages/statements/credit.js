// Lets the supplier prepare a credit against the lines of a billed work statement.
/** @import { Child } from '../../parts.js' */
/** @import { Item, Period, Work } from './types.js' */
import { printedNumber } from '../invoices/paths.js';
import { card, el, inputField, note, read, refuse, textArea } from '../kit/kit.js';
import { QUANTITY } from './grid.js';
import { formWithPreview } from './preview.js';
import { t } from './texts.js';
import { quantityOf, workName } from './words.js';

/** As `Timesheet.MAX_REMARK`. */
const MAX_REASON = 500;

/**
 * @param {Record<string, string>} parameters `work` is the id of the billed statement
 * @returns {Promise<Child>}
 */
export async function drawCredit({ agreement, period, work: id }) {
  const place = { agreement, period };
  /** @type {Period} */
  const { works } = await read('ShowWorkPeriod', place);
  const work = works.find((each) => each.id === id) ?? refuse('NotFound');
  const invoice = work.row.invoice ?? refuse('NotBilled');
  const fields = [
    work.items.map((item, index) => quantityField(work, item, index)),
    textArea([t('credit.reason'), el('small', t('dispute.private'))], 'reason', { maxLength: MAX_REASON }),
  ];
  /** @param {Record<string, string>} values */
  const ask = (values) => {
    const quantities = work.items.map((_, index) => values[`quantity${index}`]);
    return { operation: 'DraftCredit', fields: { work: id, quantities, reason: values.reason }, place };
  };
  return card(
    t('credit.on', { name: workName(work, works), number: printedNumber(invoice) }),
    el('p', t('credit.explained')),
    work.wish && note('warn', t('work.wish'), ' ', el('q', work.wish)),
    formWithPreview(fields, ask, { isCredit: true }),
  );
}

/**
 * @param {Work} work
 * @param {Item} item
 * @param {number} index
 */
function quantityField({ row, items }, { name, unit, priced }, index) {
  const left = priced.item.hundredths - (row.credited[index]?.item.hundredths ?? 0);
  const label = [t('credit.quantity', { name }), el('small', t('credit.atMost', { left: quantityOf(left, unit) }))];
  return inputField(label, `quantity${index}`, { ...QUANTITY, required: items.length === 1 });
}
