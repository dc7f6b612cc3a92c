// The bank account of a family or shop, which only an officer can change.
import { saveAndRedraw } from '../router.js';
import { form, inputField } from '../common/forms.js';
import { disclosure } from '../common/widgets.js';
import { t } from '../texts/texts.js';

/**
 * @param {string} id the dossier of the family or shop
 * @param {string} currentIban
 * @returns {HTMLElement}
 */
export function bankAccountForm(id, currentIban) {
  return form(inputField(t('common.iban'), 'iban', { value: currentIban }), {
    label: t('bankAccount.save'),
    run: ({ iban }) => saveAndRedraw('setAccount', { id, iban }),
  });
}

/**
 * The same form, closed until the officer needs it.
 * @param {string} id
 * @param {string} currentIban
 * @returns {HTMLElement}
 */
export function bankAccountDisclosure(id, currentIban) {
  return disclosure(t('bankAccount.change'), bankAccountForm(id, currentIban));
}
