// One external supplier, for staff. Suspension and rejection take effect immediately; all other changes need four-eyes
// approval.
/** @import { Child } from '../../parts.js' */
/** @import { Supplier } from './standing.js' */
import {
  beforeAndAfter,
  buttons,
  card,
  el,
  form,
  note,
  pathInRole,
  read,
  saveAndRedraw,
  selectField,
  wordsFor,
} from '../kit/kit.js';
import { particularsFacts } from '../parties/particulars.js';
import { standingBadge } from './standing.js';
import { t } from './texts.js';

/** @typedef {{supplier: Supplier, warnings: {key: string, values: Record<string, string>}[], sameNumber: Supplier[]}} SupplierFile */

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawSupplier({ party }) {
  /** @type {SupplierFile} */
  const file = await read('ShowSupplier', { party: { name: party } });
  const { supplier } = file;
  const details = card(
    supplier.particulars.name,
    el('p', standingBadge(supplier)),
    particularsFacts(supplier.particulars),
  );
  const actions = [decisionCard(file), supplier.standing !== 'WAITING' && suspensionCard(supplier)];
  return el('div.halves', details, el('div', actions));
}

/** @param {SupplierFile} file */
function decisionCard({ supplier, warnings, sameNumber }) {
  const { party, particulars, standing, awaited } = supplier;
  if (!awaited) {
    return null;
  }
  const isNew = standing === 'WAITING';
  const earlier = sameNumber.map((other) => [
    other.party.name,
    t('file.replacesThis', { name: other.particulars.name }),
  ]);
  const choices = { '': t('file.replacesNone'), ...Object.fromEntries(earlier) };
  const fields = [
    !isNew && beforeAndAfter(particulars, awaited.particulars, 'SupplierDossier'),
    warnings.map(({ key, values }) => note('warn', wordsFor('note', key, values))),
    el('p', t('file.checkFirst')),
    earlier.length > 0 && selectField(t('file.replaces'), 'replaces', choices),
  ];
  const list = pathInRole('suppliers');
  /** @param {Record<string, string>} values */
  const admit = (values) => {
    const replaces = values.replaces ? { name: values.replaces } : undefined;
    return saveAndRedraw('AdmitOutsider', { party, draft: awaited.draft, replaces }, null, list);
  };
  const turnDown = () => saveAndRedraw('TurnDownSuppliers', { parties: [party] }, t('file.isTurnedDown'), list);
  return card(
    isNew ? t('file.admit') : t('file.awaited'),
    form(fields, { label: t('file.askApproval'), run: admit }, { label: t('file.turnDown'), run: turnDown }),
  );
}

/** @param {Supplier} supplier */
function suspensionCard({ party, standing }) {
  const action =
    standing === 'SUSPENDED'
      ? { label: t('file.reinstate'), run: () => saveAndRedraw('ReinstateOutsider', { party }) }
      : { label: t('file.suspendNow'), run: () => saveAndRedraw('SuspendOutsider', { party }) };
  return card(t('file.suspension'), el('p', t('file.suspensionExplained')), buttons(action));
}
