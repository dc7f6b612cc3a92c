// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawNewScheme } from './new-scheme.js';
import { drawSchemes } from './overview.js';
import { drawScheme } from './scheme.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const office = {
  schemes: { tab: t('schemes.title'), title: t('schemes.title'), draw: drawSchemes },
  scheme: { under: 'schemes', title: t('scheme.title'), draw: drawScheme },
  'new-scheme': { under: 'schemes', title: t('newScheme.title'), draw: drawNewScheme },
};
