// Account recovery: the recovery code, a passkey, and moving to another phone.
/** @import { Child } from '../../parts.js' */
import { town } from '../common/town.js';
import { qrPicture } from '../common/qr-picture.js';
import {
  buttons,
  card,
  codeBlock,
  confirmation,
  el,
  form,
  note,
  redraw,
  refuse,
  showForPrinting,
  ticket,
  write,
} from '../kit/kit.js';
import { makePasskey, offersPasskeys, sealCode } from './passkeys.js';
import { currentFamily, isOnThisPhone, keepPhone, keptPhone } from './phone.js';
import { phoneCards } from './signed-in.js';
import { t } from './texts.js';

function ownPhone() {
  return keptPhone() ?? refuse('NotAllowed');
}

/** @returns {Child} the screen that follows an activation */
export function drawNewRecoveryCode() {
  function proceed() {
    keepPhone({ ...ownPhone(), isNoted: true });
    return redraw();
  }
  return [
    card(null, el('p.lead', t('recovery.why')), recoveryCode()),
    passkeyCard(),
    form([], { label: t('recovery.noted'), run: proceed }),
  ];
}

function recoveryCode() {
  const { code } = ownPhone();
  function print() {
    const how = el('p', t('recovery.onPaper', { address: town.publicUrl }));
    showForPrinting(ticket(t('recovery.code'), how, codeBlock(code)));
    return null;
  }
  return [
    el('div.centre', codeBlock(code)),
    el('p', t('recovery.keepSecret')),
    buttons({ label: t('recovery.print'), run: print }),
  ];
}

/** @returns {Child | Promise<Child>} for a resident who is signed in on another device, her phones instead */
export function recoveryCards() {
  if (!isOnThisPhone()) {
    return phoneCards();
  }
  return [
    card(t('recovery.code'), el('p', t('recovery.why')), buttons({ label: t('recovery.show'), run: recoveryCode })),
    passkeyCard(),
    card(t('moving.title'), el('p', t('moving.intro')), buttons({ label: t('moving.showCode'), run: movingCode })),
    card(
      t('stolen.title'),
      el('p', t('stolen.intro')),
      form(confirmation(t('stolen.sure')), { label: t('activation.block'), run: block }),
    ),
  ];
}

function passkeyCard() {
  async function add() {
    await sealCode(await makePasskey(), ownPhone().code);
    await redraw();
  }
  if (currentFamily().hasPasskey) {
    return card(t('passkey.title'), note('good', t('passkey.set')));
  }
  const action = { label: t('passkey.add'), run: add };
  return offersPasskeys() && card(t('passkey.title'), el('p', t('passkey.intro')), buttons(action));
}

function movingCode() {
  const { code } = ownPhone();
  const picture = qrPicture(`${location.origin}${location.pathname}#/holder?code=${code}`);
  return el('div.centre', picture, codeBlock(code), note('warn', t('recovery.keepSecret')));
}

async function block() {
  await write('ReportTakeover');
  await redraw(t('activation.blocked'));
}
