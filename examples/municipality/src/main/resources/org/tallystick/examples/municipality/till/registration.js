// The screens of a shop that has not been admitted yet.
/** @import { Content } from '../types.js' */
import { card, el, note } from '../../parts.js';
import { redraw } from '../router.js';
import { CODE_KIND, newCode } from '../common/codes.js';
import { ensure } from '../common/errors.js';
import { buttons, checkbox, form, inputField, selectField } from '../common/forms.js';
import { ask } from '../common/server.js';
import { codeBlock } from '../common/widgets.js';
import { TRADES } from '../texts/labels.js';
import { t } from '../texts/texts.js';
import { connectAsShop } from './shop.js';

/**
 * Registers a new shop, or opens the till of a registered one on this device.
 * @returns {Content}
 */
export function drawRegistration() {
  return [newShopCard(), knownShopCard()];
}

/**
 * Asks a registered shop to wait for an officer.
 * @returns {Content}
 */
export function drawRegistered() {
  return card(
    null,
    el('p.lead', t('registration.wait')),
    buttons({ label: t('registration.lookAgain'), run: () => redraw() }),
  );
}

function newShopCard() {
  const code = newCode(CODE_KIND.shop);
  const fields = [
    inputField(t('common.name'), 'name', { maxlength: 70, autocomplete: 'organization' }),
    inputField(t('common.iban'), 'iban'),
    selectField(t('registration.trade'), 'trade', TRADES),
    note('warn', t('registration.keepCode'), codeBlock(code)),
    checkbox(t('registration.codeNoted'), 'noted', { required: true }),
  ];
  /** @param {Record<string, string>} values */
  const register = async ({ name, iban, trade }) => {
    await connectAsShop(code);
    await ask('register', { name, iban, trade });
    await redraw();
  };
  return card(t('registration.newShop'), form(fields, { label: t('registration.register'), run: register }));
}

function knownShopCard() {
  /** @param {Record<string, string>} values */
  const openTill = async ({ code }) => {
    await connectAsShop(code);
    ensure(await ask('myShop'), 'UnknownCode');
    await redraw();
  };
  return card(
    t('registration.knownShop'),
    form(inputField(t('registration.code'), 'code'), { label: t('registration.openTill'), run: openTill }),
  );
}
