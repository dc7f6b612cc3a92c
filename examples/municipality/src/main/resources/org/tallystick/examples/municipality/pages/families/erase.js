// The section of the family screen that erases personal data, or explains why erasure is not possible yet.
/** @import { Child } from '../../parts.js' */
/** @import { Family } from './places.js' */
import { buttons, confirmation, el, form, note, read, saveAndRedraw, wordsFor } from '../kit/kit.js';
import { lazyDisclosure } from './parts.js';
import { t } from './texts.js';

/**
 * @param {Family} family
 * @returns {HTMLElement}
 */
export function erasePart(family) {
  return lazyDisclosure(t('erase.title'), async () => {
    /** @type {{reason: string, until?: string}[]} */
    const obstacles = await read('ErasureObstacles', { id: family.id });
    const mustBlock = obstacles.length === 1 && obstacles[0].reason === 'StillRunning';
    return el(
      'div.danger',
      obstacles.map(({ reason, until = '' }) => note('warn', wordsFor('reason', reason, { until }))),
      mustBlock && blockForm(family),
      obstacles.length === 0 && eraseForm(family),
    );
  });
}

/** @param {Family} family */
function blockForm({ members }) {
  const running = members.flatMap(({ rights }) => rights).filter(({ blocked, hasEnded }) => !blocked && !hasEnded);
  return form(confirmation(t('erase.confirmBlock')), {
    label: t('erase.block'),
    run: () => saveAndRedraw('BlockRights', { rights: running.map(({ id }) => id) }, t('erase.blocked')),
  });
}

/** @param {Family} family */
function eraseForm({ id }) {
  return form([el('p', t('erase.explained')), confirmation(t('erase.confirm'))], {
    label: t('erase.ask'),
    run: () => saveAndRedraw('EraseFamily', { id }),
  });
}

/**
 * @param {number} number of the order to erase
 * @returns {Child}
 */
export function cancellationButton(number) {
  return buttons({ label: t('erase.cancelErasure'), run: () => saveAndRedraw('CancelPendingErasure', { number }) });
}

/**
 * @param {number} number of the order to erase
 * @returns {Child}
 */
export function pendingErasure(number) {
  return note('bad', el('p', t('erase.pending')), cancellationButton(number));
}
