/** @import { Screen } from '../kit/router.js' */
import { t } from './texts.js';

export const narrow = true;

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('certificates.title'), draw: () => [] } };
