// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawSupplier } from './supplier-file.js';
import { drawSuppliers } from './supplier-list.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const contracts = {
  suppliers: { tab: t('list.tab'), title: t('list.title'), draw: drawSuppliers },
  supplier: { under: 'suppliers', title: t('file.title'), draw: drawSupplier },
};
