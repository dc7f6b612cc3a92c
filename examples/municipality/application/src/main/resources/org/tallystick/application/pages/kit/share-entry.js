// Combines the links of a code's two shares. A camera opens each in a new tab, so the first waits in local storage.
import { card, el } from '../../parts.js';
import { isFirstShare, isShare, normalizeCode, parseCode } from './codes.js';
import { codeField, form } from './forms.js';
import { storageKey } from './state.js';
import { t } from './texts.js';
import { MINUTE } from './time.js';

/** @import { Screen } from './router.js' */

const MAX_WAIT = 30 * MINUTE;

/**
 * @param {string} code from an address
 * @returns {string | undefined} the whole code; undefined for a share that must wait for the other
 */
export function completeCode(code) {
  if (!isShare(code)) {
    return code;
  }
  const place = storageKey('share');
  const waiting = JSON.parse(localStorage.getItem(place) ?? 'null');
  if (waiting && Date.now() < waiting.until && isFirstShare(waiting.share) !== isFirstShare(code)) {
    localStorage.removeItem(place);
    return parseCode(waiting.share + code);
  }
  localStorage.setItem(place, JSON.stringify({ share: normalizeCode(code), until: Date.now() + MAX_WAIT }));
  return undefined;
}

/**
 * Asks for the other share.
 * @param {string} share the one that is known
 * @param {(code: string) => Promise<void>} open continues with the whole code
 * @returns {Screen}
 */
export function otherShareScreen(share, open) {
  /** @param {Record<string, string>} values */
  const run = async ({ other }) => {
    const code = parseCode(share + other);
    localStorage.removeItem(storageKey('share'));
    await open(code);
    return null;
  };
  const fields = [el('p', t('share.oneKnown')), codeField(t('share.other'), 'other')];
  return { title: t('share.needed'), draw: () => card(null, form(fields, { label: t('share.continue'), run })) };
}
