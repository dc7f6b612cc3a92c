// Self-service screens for an admitted supplier's details.
/** @import { Child } from '../../parts.js' */
/** @import { Supplier } from './standing.js' */
import { beforeAndAfter, buttons, card, confirmation, disclosure, el, form, note, saveAndRedraw } from '../kit/kit.js';
import { particularsFacts, particularsFields, typedParticulars } from '../parties/particulars.js';
import { currentSupplier, signOut } from './entrance.js';
import { t } from './texts.js';

/** @returns {Child} what a supplier must not miss */
export function supplierNotices() {
  const { standing, awaited } = currentSupplier();
  const waiting = awaited?.hasOtherKey ? t('own.keyWaits') : t('own.changeWaits');
  return [standing === 'SUSPENDED' && note('bad', t('own.suspended')), awaited && note('warn', waiting)];
}

/** @returns {Child} */
export function drawOwnDetails() {
  const own = currentSupplier();
  const { particulars, standing, awaited } = own;
  const isAdmitted = standing === 'ADMITTED';
  const details = card(particulars.name, particularsFacts(particulars), isAdmitted && !awaited && changeForm(own));
  const code = card(
    t('own.code'),
    el('p', t('own.signOutExplained')),
    buttons({ label: t('own.signOut'), run: signOut }),
    isAdmitted && stopForm(),
  );
  return [
    el('div.halves', details, code),
    awaited &&
      !awaited.hasOtherKey &&
      card(t('file.awaited'), beforeAndAfter(particulars, awaited.particulars, 'SupplierDossier')),
  ];
}

/** @param {Supplier} own */
function changeForm({ particulars }) {
  /** @param {Record<string, string>} values */
  const run = (values) => saveAndRedraw('ChangeSupplier', { particulars: typedParticulars(values) });
  const fields = [el('p.soft', t('own.changeExplained')), particularsFields(particulars)];
  return disclosure(t('own.change'), form(fields, { label: t('own.askChange'), run }));
}

function stopForm() {
  const fields = [el('p', t('own.stopExplained')), confirmation(t('own.stopSure'))];
  const run = () => saveAndRedraw('StopMyCode', {});
  return disclosure(t('own.stolen'), form(fields, { label: t('own.stop'), run }));
}
