// The totals of an order. Each line links to the steps that it counts.
import { el, lines, link, show, title } from '../../../parts.js';
import { pathInRole } from '../address.js';
import { parsePath, pathLabel } from '../changes.js';
import { spread } from '../widgets.js';
import { isAdoption, withoutBookkeeping } from './calls.js';
import { hasAmount } from './items.js';
import { t } from './texts.js';

/** @import { Child } from '../../../parts.js' */
/** @import { ContractRecord, ReadOrder } from '../../../tallystick.js' */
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
 * The browser counts the calls, so none can be left out.
 * @param {ReadOrder} order
 * @returns {{call: ContractRecord, count: number}[]} with the first call of each kind, adoptions excluded
 */
function countCalls({ steps }) {
  /** @type {Map<string, {call: ContractRecord, count: number}>} */
  const counts = new Map();
  for (const call of steps.flatMap(withoutBookkeeping).filter((each) => !isAdoption(each))) {
    const key = `${call.contract}.${call.name}`;
    counts.set(key, { call, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  return [...counts.values()];
}

/** @type {(order: string, filter: Record<string, string>, count: number, text: string) => Child} */
const counted = (order, filter, count, text) => [
  t('order.times', { count }),
  ' ',
  link(pathInRole('order', { id: order, ...filter }), text),
];

/**
 * The number of calls of each kind, with the server's sums of their amounts.
 * @param {OrderView} view
 * @param {ReadOrder} order
 * @returns {Child} nothing for one step with different calls, which say it all
 */
export function callTotals({ summary, totals }, order) {
  const counts = countCalls(order);
  const items = counts.map(({ call: { contract, name, schema }, count }) => {
    const sums = totals.find((total) => total.contract === contract && total.name === name)?.sums ?? [];
    const figures = (withoutTotals.has(`${contract}.${name}`) ? [] : sums).map(({ field, unit, sum }) => [
      el('small', title(schema, `${name}.${field}`)),
      el('span.figure', show(schema, { type: 'amount', unit: unit || undefined }, sum)),
    ]);
    return spread(counted(summary.order, { call: name }, count, title(schema, name)), el('div', figures));
  });
  return items.length > 0 && (order.steps.length > 1 || counts.some(({ count }) => count > 1)) && lines(items);
}

/**
 * The server's counts of new dossiers and changed fields.
 * @param {OrderView} view
 * @param {ReadOrder} order
 * @returns {Child} nothing for one dossier, whose changes are shown in full
 */
export function dossierTotals({ summary, created, changedFields }, { steps }) {
  const ofFields = Object.entries(changedFields).map(([field, count]) =>
    counted(summary.order, { field }, count, t('order.changedField', { field: pathLabel(parsePath(field)) })),
  );
  const items = [...ofFields, ...(created > 0 ? [t('order.created', { count: created })] : [])];
  return items.length > 0 && steps.flat().filter(isAdoption).length > 1 && lines(items);
}

/**
 * One line that names every kind of call that is not part of the table's total.
 * @param {ReadOrder} order
 * @returns {Child}
 */
export function otherCallsLine(order) {
  const named = countCalls(order)
    .filter(({ call }) => !hasAmount(call))
    .map(({ call, count }) => `${t('order.times', { count })}\u00a0${title(call.schema, call.name)}`);
  return named.length > 0 && el('p', el('small', t('order.otherCalls', { calls: named.join(', ') })));
}
