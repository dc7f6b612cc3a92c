// The staff's list of all external suppliers.
/** @import { Child } from '../../parts.js' */
/** @import { Supplier } from './standing.js' */
import { town } from '../common/town.js';
import { card, confirmation, disclosure, el, form, link, pathInRole, read, saveAndRedraw, table } from '../kit/kit.js';
import { standingBadge } from './standing.js';
import { t } from './texts.js';

/** @returns {Promise<Child>} */
export async function drawSuppliers() {
  /** @type {Supplier[]} */
  const all = await read('ListSuppliers');
  const waiting = all.filter(({ awaited }) => awaited);
  const others = all.filter(({ awaited }) => !awaited);
  const admitted = others.length > 0 ? supplierTable(t('list.admitted'), others) : el('p.soft', t('list.none'));
  return [
    waiting.length > 0 && card(t('list.waiting'), supplierTable(t('list.waiting'), waiting), turnDownAll(waiting)),
    card(t('list.admitted'), admitted),
    card(t('list.invite'), el('p', t('list.inviteExplained')), el('p.supplier-address', `${town.publicUrl}#/supplier`)),
  ];
}

/**
 * @param {string} name
 * @param {Supplier[]} suppliers
 */
function supplierTable(name, suppliers) {
  const rows = suppliers.map((supplier) => [
    link(pathInRole('supplier', { party: supplier.party.name }), supplier.particulars.name),
    supplier.particulars.city,
    standingBadge(supplier),
  ]);
  return table(name, [t('list.name'), t('list.city'), t('list.standing')], rows);
}

/** @param {Supplier[]} waiting */
function turnDownAll(waiting) {
  const parties = waiting.filter(({ standing }) => standing === 'WAITING').map(({ party }) => party);
  const sure = confirmation(t('list.allAreFalse', { count: parties.length }));
  const run = () => saveAndRedraw('TurnDownSuppliers', { parties });
  return parties.length > 1 && disclosure(t('list.flooded'), form(sure, { label: t('list.turnDownAll'), run }));
}
