// A resident's devices, as `ResidentDevices.java` records them: their list, and the notice about a new one.
import { badge, el, lines } from '../../parts.js';
import { codeBox, letter } from './paper.js';
import { qrPicture } from './qr-picture.js';
import { t } from './resident/texts.js';

/** @import { Child } from '../../parts.js' */

/**
 * As `DeviceLog.DeviceView`.
 * @typedef {object} DeviceView
 * @property {'LETTER' | 'NEW_LETTER' | 'DESK' | 'SIGN_IN' | 'RECOVERY'} origin
 * @property {'POST' | 'MAIL_AND_POST'} announcement
 * @property {string} since
 * @property {boolean} isActive
 * @property {boolean} isContested
 */

/**
 * @param {DeviceView} device
 * @returns {string} when and how it got access
 */
export function deviceSentence({ origin, since }) {
  return t(`origin.${origin}`, { at: since });
}

/**
 * @param {DeviceView[]} devices oldest first
 * @returns {Child} the newest first
 */
export function deviceLines(devices) {
  const all = devices.map((device) => [
    deviceSentence(device),
    ' ',
    device.isActive && badge('good', t('device.active')),
    device.isContested && badge('bad', t('device.contested')),
    el('small', t(`announced.${device.announcement}`)),
  ]);
  return lines(all.toReversed(), t('device.none'));
}

/**
 * The layout of the template `new-device`.
 * @param {{recipient: string[], language: 'en' | 'nl', values: any, codes: string[]}} notice
 * @param {{sender: string[], pages: string, help: string}} organisation with the address of its pages
 * @returns {HTMLElement}
 */
export function deviceNotice({ recipient, language, values, codes: [code] }, { sender, pages, help }) {
  const say = t.in(language);
  /** @type {DeviceView['origin']} */
  const origin = values.origin;
  const address = `${pages}#/${values.route}`;
  return letter(
    { sender, recipient, subject: say('notice.subject'), language },
    codeBox(say('notice.code', { address }), code, qrPicture(`${address}?code=${code}`)),
    el('p', say('notice.intro')),
    el('p', el('b', say(`origin.${origin}`, { at: values.at }))),
    el('p', say('notice.notYou')),
    help && el('p', say('notice.help', { help })),
  );
}
