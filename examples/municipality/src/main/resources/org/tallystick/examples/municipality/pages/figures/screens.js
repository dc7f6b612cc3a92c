// The screens that this feature contributes to a role.
/** @import { Screen } from '../kit/router.js' */
import { drawFigures } from './charts.js';
import { t } from './texts.js';

/** @type {Record<string, Screen>} */
export const office = { figures: { under: 'schemes', title: t('figures.title'), draw: drawFigures } };
