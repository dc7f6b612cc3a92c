// The totals of an order. Each line links to the steps that it counts.
import { card, el, lines, link, show, title } from '../../../parts.js';
import { pathInRole } from '../address.js';
import { parsePath, pathLabel } from '../changes.js';
import { spread } from '../widgets.js';
import { isAdoption, withoutBookkeeping } from './calls.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { ReadOrder } from '../../../tallystick.js' */
/** @import { OrderView } from './order.js' */

/** @type {Set<string>} */
const withoutTotals = new Set();

/**
 * Excludes a call's amounts from the totals where a sum would be misleading, such as the prices of options.
 * @param {string} call as `contract.Call`
 */
export function omitTotalsOf(call) {
  withoutTotals.add(call);
}

/**
 * The browser counts the calls, so none can be left out. The sums and the counts of dossiers are the server's.
 * @param {OrderView} view
 * @param {ReadOrder} calls
 * @returns {Child} nothing for an order of one call, or of one step with different calls, which say it all
 */
export function totalsCard({ summary, totals, created, changedFields }, { steps }) {
  const calls = steps.flatMap(withoutBookkeeping);
  /** @type {Map<string, number>} */
  const counts = new Map();
  for (const { contract, name } of calls.filter((call) => !isAdoption(call))) {
    counts.set(`${contract} ${name}`, (counts.get(`${contract} ${name}`) ?? 0) + 1);
  }
  /** @type {(filter: Record<string, string>, count: number, text: string) => Child} */
  const counted = (filter, count, text) => [
    t('order.times', { count }),
    ' ',
    link(pathInRole('order', { id: summary.order, ...filter }), text),
  ];
  const ofCalls = Array.from(counts, ([key, count]) => {
    const [contract, name] = key.split(' ');
    const schema = calls.find((call) => call.contract === contract)?.schema;
    const sums = totals.find((total) => total.contract === contract && total.name === name)?.sums ?? [];
    const figures = (withoutTotals.has(`${contract}.${name}`) ? [] : sums).map(({ field, unit, sum }) => [
      el('small', title(schema, `${name}.${field}`)),
      el('span.figure', show(schema, { type: 'amount', unit: unit || undefined }, sum)),
    ]);
    return spread(counted({ call: name }, count, title(schema, name)), el('div', figures));
  });
  const ofFields = Object.entries(changedFields).map(([field, count]) =>
    counted({ field }, count, t('order.changedField', { field: pathLabel(parsePath(field)) })),
  );
  const items = [...ofCalls, ...ofFields, ...(created > 0 ? [t('order.created', { count: created })] : [])];
  const hasNothingToAdd = steps.length === 1 && counts.size === calls.length;
  return calls.length > 1 && !hasNothingToAdd && card(t('order.totals'), lines(items));
}
