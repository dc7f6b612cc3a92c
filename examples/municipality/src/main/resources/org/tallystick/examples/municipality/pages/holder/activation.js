// The activation screen: links a phone to a family using a letter code, a recovery code or a passkey.
/** @import { Child } from '../../parts.js' */
/** @import { DeviceView } from '../kit/devices.js' */
/** @import { Screen } from '../kit/router.js' */
import { deviceSentence } from '../kit/devices.js';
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
  note,
  parseCode,
  read,
  redraw,
  refuse,
  storageKey,
  write,
} from '../kit/kit.js';
import { offersPasskeys, sealCode, unsealCode, usePasskey } from './passkeys.js';
import { connectAsPhone, describePhone, holdsCredit, isOnThisPhone, keepPhone, keptPhone, newPhone } from './phone.js';
import { drawNewRecoveryCode } from './recovery.js';
import { t } from './texts.js';
import { t as common } from '../common/texts.js';

/**
 * As `BeneficiaryOperations.CodeStanding`.
 * @typedef {object} CodeStanding
 * @property {DeviceView[]} phones
 * @property {boolean} isRecoverable
 * @property {boolean} isBlocked
 * @property {boolean} isFormerParent
 */

const LETTER = 'A';
const RECOVERY = 'R';
const NOTICE = 'N';

/**
 * Stores the code from the URL for this tab, so that it is still prefilled after a reload.
 * @param {string} code
 */
export function rememberCode(code) {
  sessionStorage.setItem(storageKey('letter'), code);
}

function forgetCode() {
  sessionStorage.removeItem(storageKey('letter'));
}

/**
 * For a role's gate, after `loadFamily`: asks for the code of a link, or shows a new phone its recovery code.
 * @returns {Screen | undefined} undefined if neither is due
 */
export function phoneStep() {
  if (!holdsCredit()) {
    const hasCode = sessionStorage.getItem(storageKey('letter'));
    return hasCode ? { title: common('welcome.title'), draw: drawActivation } : undefined;
  }
  forgetCode();
  const isDue = isOnThisPhone() && !keptPhone()?.isNoted;
  return isDue ? { title: t('recovery.title'), draw: drawNewRecoveryCode } : undefined;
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

/** @returns {Promise<Child>} why a previously active phone no longer works, with the form to contest its successor */
export async function endedNotice() {
  const phone = holdsCredit() ? null : keptPhone();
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
  ensure([LETTER, RECOVERY, NOTICE].includes(code[0]), 'UnknownCode');
  forgetCode(); // whatever the outcome, the link has been dealt with
  const standing = await standingOf(code);
  if (code.startsWith(LETTER) && standing.phones.length === 0 && !standing.isBlocked) {
    return useLetter(code).catch((error) =>
      error.reason === 'UsedLetter' ? standingOf(code).then((now) => elsewhere(code, now)) : Promise.reject(error),
    );
  }
  if (standing.isRecoverable) {
    const action = { label: t('activation.continue'), run: () => recover(code, passkey) };
    return [el('p.lead', t('activation.recover')), buttons(action)];
  }
  return keptPhone()?.via === code && (await isAccepted()) ? finish() : elsewhere(code, standing);
}

/** Whether an earlier attempt, whose response was lost, has succeeded. */
async function isAccepted() {
  const phone = keptPhone();
  const standing = phone && (await standingOf(phone.code).catch(() => null));
  return standing?.isRecoverable;
}

/**
 * Gives this phone new secrets, unless it repeats an attempt with the same code.
 * @param {string} via
 */
async function preparePhone(via) {
  const earlier = keptPhone();
  const phone = earlier?.via === via ? earlier : { ...newPhone(), via };
  keepPhone(phone);
  await connectAsPhone();
  return phone;
}

/** @param {string} letter */
async function useLetter(letter) {
  const phone = await describePhone(await preparePhone(letter), letter);
  await write('UseLetter', { phone }, { client: await clientOf(letter) });
  return finish();
}

/**
 * Replaces the phone that has this recovery code.
 * @param {string} via
 * @param {BufferSource} [passkey]
 */
async function recover(via, passkey) {
  // Check before this browser's phone is overwritten.
  ensure(keptPhone()?.via === via || (await standingOf(via)).isRecoverable, 'OldCode');
  const phone = await preparePhone(via);
  await write('RecoverPhone', { phone: await describePhone(phone, via) }, { client: await clientOf(via) });
  if (passkey) {
    await sealCode(passkey, phone.code);
  }
  return finish();
}

async function finish() {
  keepPhone(keptPhone() ?? refuse('NotAllowed')); // the page may have seen it rejected before the town accepted it
  await connectAsPhone();
  await redraw(t('activation.done'), 'holder');
}

/**
 * Reports that the credit is on another phone or letter, and offers to block it.
 * @param {string} code
 * @param {CodeStanding} standing
 */
function elsewhere(code, { phones, isBlocked, isFormerParent }) {
  if (isBlocked) {
    return note('warn', t('reason.BlockedLetter'));
  }
  async function report() {
    await write('ReportTakeover', {}, { client: await clientOf(code) });
    return note('good', t(isFormerParent ? 'activation.objected' : 'activation.blocked'));
  }
  if (isFormerParent) {
    const object = { label: t('activation.object'), run: report };
    return [note('warn', t('activation.former')), form(confirmation(t('activation.disagree')), object)];
  }
  const action = { label: t('activation.block'), run: report };
  const last = phones.at(-1);
  if (!last) {
    return [note('warn', t('activation.replaced')), form(confirmation(t('activation.notAsked')), action)];
  }
  const message = code.startsWith(LETTER)
    ? t('activation.used', { used: last.since })
    : [code.startsWith(RECOVERY) && t('activation.elsewhere'), ' ', deviceSentence(last)];
  return [note('warn', message), form(confirmation(t('activation.notMe')), action)];
}
