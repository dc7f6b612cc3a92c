// The part of a family's screen that erases its personal data. Credit that still runs must be blocked first.
/** @import { Family, Right } from '../types.js' */
import { el } from '../../parts.js';
import { redraw } from '../router.js';
import { confirmation, form } from '../common/forms.js';
import { hasEnded } from '../common/rights.js';
import { ask } from '../common/server.js';
import { reasonText, t } from '../texts/texts.js';

/**
 * @param {Family} family
 * @returns {HTMLElement} the form for the next of the two steps
 */
export function eraseFamilyPart(family) {
  const { id } = family.household;
  return el('div.danger', runningRights(family).length > 0 ? blockForm(id) : eraseForm(id));
}

/**
 * @param {Family} family
 * @returns {Right[]}
 */
function runningRights({ children }) {
  return children.flatMap((child) => child.rights).filter((right) => right.active && !hasEnded(right));
}

/** @param {string} id the family's dossier */
function blockForm(id) {
  const blockAll = async () => {
    const latest = await ask('family', { id }); // a colleague may have corrected an amount since the screen was drawn
    for (const { owner, grants } of runningRights(latest)) {
      await ask('correct', { owner, granted: grants[0].granted, active: false, reason: 'REVIEW' });
    }
    await redraw(t('eraseFamily.blocked'));
  };
  const fields = [el('p', reasonText('StillRunning')), confirmation(t('eraseFamily.confirmBlock'))];
  return form(fields, { label: t('eraseFamily.block'), run: blockAll });
}

/** @param {string} id the family's dossier */
function eraseForm(id) {
  const erase = async () => {
    await ask('eraseFamily', { id });
    await redraw(t('eraseFamily.ordered'), 'office/erased');
  };
  return form(confirmation(t('eraseFamily.confirmErase')), { label: t('eraseFamily.erase'), run: erase });
}
