// The first screen: a resident scans the letter, or types its code.
import { card, disclosure, el, fill, note } from '../../js/page/elements.js';
import { showErrors } from '../kit/error-summary.js';
import { readLetterAddress } from './letter-address.js';
import { promises, promisesTitle } from './promises.js';
import { t } from './texts.js';

/** @import { VoteScreen } from './frame.js' */
/** @import { Letter } from './letter-address.js' */

/** @typedef {'finished' | 'idle' | 'NOT_A_CODE' | 'UNKNOWN_CODE' | 'INSECURE'} Notice why the screen is shown again */

/** The code must not be saved, autocorrected or sent to a spell-checking service. */
const VERBATIM = { autocomplete: 'off', autocapitalize: 'none', autocorrect: 'off', spellcheck: 'false' };

/**
 * The image is decoded in the browser. The decoder is large, so it is loaded lazily.
 * @param {HTMLElement} place
 * @param {(letter: Letter) => void} enter
 */
async function scan(place, enter) {
  try {
    const { scanQr } = await import('../common/scan.js');
    const letter = readLetterAddress(await scanQr(place));
    if (letter.code && place.isConnected) {
      enter(letter);
    } else {
      fill(place, note('bad', t('scan.otherCode')));
    }
  } catch {
    fill(place, note('bad', t('scan.failed')));
  }
}

/** @param {(letter: Letter) => void} enter */
function cameraCard(enter) {
  const place = el('div', { role: 'status' });
  const button = el('button', t('scan.start'));
  button.onclick = async () => {
    button.hidden = true;
    await scan(place, enter);
    button.hidden = false;
    button.focus();
  };
  return card(t('scan.title'), el('p', t('scan.how')), el('div.row', button), place);
}

/**
 * @param {(letter: Letter) => void} enter
 * @param {Notice} [notice]
 * @param {string} [typed]
 * @returns {VoteScreen}
 */
export function codeScreen(enter, notice, typed = '') {
  const isGoodNews = notice === 'finished' || notice === 'idle';
  return () => {
    const field = el('input.voter-code', { name: 'code', ...VERBATIM, 'aria-describedby': 'code-hint' });
    field.value = typed;
    field.oninput = () => {
      typed = field.value;
    };
    /** @param {Event} event */
    const onsubmit = (event) => {
      event.preventDefault();
      enter({ code: field.value });
    };
    const form = el(
      'form',
      { autocomplete: 'off', onsubmit },
      el('label', t('code.label'), field),
      el('p.soft', { id: 'code-hint' }, t('code.hint')),
      el('div.row', el('button.primary', t('code.continue'))),
    );
    if (notice && !isGoodNews) {
      const error = { message: t(`notice.${notice}`), field: notice === 'INSECURE' ? undefined : field };
      showErrors(form, t('page.problem'), [error]);
    }
    const content = [
      isGoodNews && el('div', { role: 'alert' }, note('good', t(`notice.${notice}`))),
      el('p', t('code.lead')),
      card(t('code.type'), form),
      navigator.mediaDevices && cameraCard(enter),
      disclosure(promisesTitle(), el('h2.unseen', promisesTitle()), promises()),
    ];
    return { title: t('code.title'), content };
  };
}
