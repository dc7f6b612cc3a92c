// The screens that this folder adds to a role.
/** @import { Screen } from '../kit/router.js' */
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const desk = { '': { tab: t('certificates.title'), title: t('certificates.title'), draw: () => [] } };
