// The activation screen: links a phone to a family using a letter code, a recovery code or a passkey.
/** @import { Child } from '../../parts.js' */
import {
  buttons,
  card,
  clientFor,
  codeField,
  confirmation,
  el,
  ensure,
  form,
  keyOfCode,
  newCode,
  note,
  parseCode,
  read,
  redraw,
  storageKey,
  write,
} from '../kit/kit.js';
import { offersPasskeys, sealCode, unsealCode, usePasskey } from './passkeys.js';
import { connectAsPhone, keepPhone, keptPhone } from './phone.js';
import { openLetter, sealLetter } from './sealed-letter.js';
import { t } from './texts.js';

/** @typedef {{used?: string, isOwn: boolean, isBlocked: boolean, sealedLetter?: string}} CodeStanding */

const LETTER = 'A';
const RECOVERY = 'R';

/**
 * Stores the code from the URL for this tab, so that it is still prefilled after a reload.
 * @param {string} code
 */
export function rememberCode(code) {
  sessionStorage.setItem(storageKey('letter'), code);
}

/** Discards the code stored by `rememberCode`. */
export function forgetCode() {
  sessionStorage.removeItem(storageKey('letter'));
}

/** @returns {Promise<Child>} */
export async function drawActivation() {
  const given = sessionStorage.getItem(storageKey('letter'));
  const field = codeField(t('activation.code'), 'code', { value: given });
  return [
    !given && (await endedNotice()),
    card(
      null,
      el('p.lead', t('activation.intro')),
      form(field, { label: t('activation.start'), run: ({ code }) => enter(parseCode(code)) }),
      el('p.soft', t('activation.noLetter')),
    ),
    card(
      t('activation.before'),
      el('p', t('activation.recoveryHint')),
      offersPasskeys() && buttons({ label: t('passkey.use'), run: enterByPasskey }),
    ),
  ];
}

/** Explains why a previously active phone no longer works. */
async function endedNotice() {
  const phone = keptPhone();
  const standing = phone && (await standingOf(phone.code).catch(() => null));
  return phone && standing && card(null, elsewhere(phone.code, standing));
}

/** @param {string} code */
async function clientOf(code) {
  return clientFor(await keyOfCode(code));
}

/**
 * @param {string} code
 * @returns {Promise<CodeStanding>}
 */
async function standingOf(code) {
  return read('LetterStanding', {}, await clientOf(code));
}

async function enterByPasskey() {
  const secret = await usePasskey();
  return enter(await unsealCode(secret), secret);
}

/**
 * @param {string} code
 * @param {BufferSource} [passkey] the secret of the one that has given the code
 * @returns {Promise<Child>}
 */
async function enter(code, passkey) {
  ensure(code.startsWith(LETTER) || code.startsWith(RECOVERY), 'UnknownCode');
  const standing = await standingOf(code);
  const isRepeated = keptPhone()?.via === code && !standing.isBlocked;
  if (code.startsWith(LETTER) && (isRepeated || (!standing.used && !standing.isBlocked))) {
    return takeOver('UseLetter', code).catch((error) =>
      error.reason === 'UsedLetter' ? standingOf(code).then((now) => elsewhere(code, now)) : Promise.reject(error),
    );
  }
  if (!standing.isOwn) {
    return isRepeated ? takeOver('MovePhone', code, passkey) : elsewhere(code, standing);
  }
  return [
    el('p.lead', t('activation.whichPhone')),
    buttons(
      { label: t('activation.samePhone'), run: () => comeBack(code) },
      { label: t('activation.newPhone'), run: () => takeOver('MovePhone', code, passkey) },
    ),
  ];
}

/** @param {string} code */
async function comeBack(code) {
  keepPhone({ code, isNoted: true });
  await connectAsPhone();
  await redraw(t('activation.back'), 'holder');
}

/**
 * Repeating a completed move is a no-op, because no seal is found.
 * @param {string} recoveryCode
 */
async function letterOf(recoveryCode) {
  const { sealedLetter } = await standingOf(recoveryCode);
  return sealedLetter ? openLetter(sealedLetter, recoveryCode) : '';
}

/**
 * Gives this phone a new recovery code and transfers another code's entitlements to it.
 * @param {'UseLetter' | 'MovePhone'} operation
 * @param {string} via
 * @param {BufferSource} [passkey]
 */
async function takeOver(operation, via, passkey) {
  const earlier = keptPhone();
  const code = earlier?.via === via ? earlier.code : newCode(RECOVERY);
  const letter = via.startsWith(LETTER) ? via : await letterOf(via);
  keepPhone({ code, via });
  await connectAsPhone();
  const fields = { phone: (await keyOfCode(code)).account, sealedLetter: await sealLetter(letter, code) };
  await write(operation, fields, { client: await clientOf(via) });
  if (passkey) {
    await sealCode(passkey, code);
  }
  await redraw(t('activation.done'), 'holder');
}

/**
 * Reports that the credit is on another phone, and offers to block it.
 * @param {string} code
 * @param {CodeStanding} standing
 */
function elsewhere(code, { used = '', isBlocked }) {
  if (isBlocked) {
    return note('warn', t('reason.BlockedLetter'));
  }
  async function block() {
    await write('ReportTakeover', {}, { client: await clientOf(code) });
    return note('good', t('activation.blocked'));
  }
  return [
    note('warn', code.startsWith(LETTER) ? t('activation.used', { used }) : t('activation.moved', { used })),
    form(confirmation(t('activation.notMe')), { label: t('activation.block'), run: block }),
  ];
}
