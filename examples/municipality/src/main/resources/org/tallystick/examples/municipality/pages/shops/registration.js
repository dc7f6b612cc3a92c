// The screens for a shop that has not been admitted.
/** @import { Child } from '../../parts.js' */
/** @import { Shop } from './details.js' */
import {
  buttons,
  card,
  checkbox,
  clientFor,
  codeBlock,
  codeField,
  disclosure,
  el,
  ensure,
  form,
  keyOfCode,
  newCode,
  note,
  read,
  redraw,
  session,
  signFreshStatement,
  write,
} from '../kit/kit.js';
import { detailFacts, detailFields, typedDetails } from './details.js';
import { CODE_KIND, connectAsShop } from './shop-key.js';
import { t } from './texts.js';

/** @returns {Child} */
export function drawRegistration() {
  return [card(t('registration.known'), knownShopForm()), card(t('registration.new'), newShopForm())];
}

/**
 * @param {Shop} shop that waits, or whose registration or code has ended
 * @returns {Child}
 */
export function drawNotAdmitted({ standing, business }) {
  if (standing !== 'WAITING') {
    const news = standing === 'REPLACED' ? t('registration.replaced') : t('registration.turnedDown');
    return [note('warn', news), drawRegistration()];
  }
  return card(
    null,
    el('p.lead', t('registration.wait')),
    detailFacts(business),
    buttons({ label: t('registration.lookAgain'), run: () => redraw() }),
    disclosure(t('registration.otherShop'), knownShopForm()),
  );
}

function newShopForm() {
  const code = newCode(CODE_KIND);
  const fields = [
    detailFields(),
    note('warn', t('registration.keepCode'), codeBlock(code)),
    checkbox(t('registration.codeNoted'), 'noted', { required: true }),
    disclosure(t('registration.invited'), codeField(t('invitation.code'), 'invitation', { required: false })),
  ];
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    await connectAsShop(code);
    const { organisation } = await read('AboutKit');
    const choice = await signFreshStatement(session.client, 'members', 'OrganisationChoice', { organisation });
    const invitation = values.invitation.trim() || undefined;
    await write('RegisterShop', { details: typedDetails(values), invitation, choice });
    await redraw();
  };
  return form(fields, { label: t('registration.register'), run });
}

function knownShopForm() {
  /** @param {Record<string, string>} values */
  const run = async ({ code }) => {
    ensure(await read('MyShop', {}, await clientFor(await keyOfCode(code))), 'UnknownShopCode');
    await connectAsShop(code);
    await redraw();
  };
  return [
    form(codeField(t('registration.code'), 'code'), { label: t('registration.openTill'), run }),
    disclosure(t('registration.lost'), el('p', t('registration.lostStop')), el('p', t('registration.lostAgain'))),
  ];
}
