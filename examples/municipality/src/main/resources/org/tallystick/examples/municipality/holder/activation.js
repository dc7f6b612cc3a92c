// The first screen of a phone: the code of a letter ties it to a family.
/** @import { Content } from '../types.js' */
import { card, el } from '../../parts.js';
import { saveAndRedraw } from '../router.js';
import { normalizeCode } from '../common/codes.js';
import { form, inputField } from '../common/forms.js';
import { storageKey } from '../common/state.js';
import { t } from '../texts/texts.js';

/**
 * Keeps the code from the address in this tab, so that it is still filled in after a reload.
 * @param {string} code
 */
export function rememberLetterCode(code) {
  sessionStorage.setItem(storageKey('letter'), code);
}

/** Drops the code that `rememberLetterCode` kept. */
export function forgetLetterCode() {
  sessionStorage.removeItem(storageKey('letter'));
}

/** @returns {Content} */
export function drawActivation() {
  const field = inputField(t('activation.code'), 'code', {
    value: sessionStorage.getItem(storageKey('letter')),
    autocapitalize: 'characters',
    spellcheck: 'false',
  });
  return card(
    null,
    el('p.lead', t('activation.intro')),
    form(field, {
      label: t('activation.start'),
      run: ({ code }) => saveAndRedraw('activate', { code: normalizeCode(code) }, t('activation.done')),
    }),
    el('p.soft', t('activation.noLetter')),
  );
}
