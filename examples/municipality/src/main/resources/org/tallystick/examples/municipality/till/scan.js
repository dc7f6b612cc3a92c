// The till's main screen. It alternates between two steps: read a customer's code, and charge an amount.
/** @import { Content } from '../types.js' */
import { card, el, fill, output, refresh } from '../../parts.js';
import { formatEuros } from '../common/amounts.js';
import { button, form, inputField } from '../common/forms.js';
import { row, showStep } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { scanWithCamera } from './camera.js';
import { chargeCard } from './charge.js';
import { lookUpCode } from './lookup.js';
import { MAX_OFFLINE_SALE_CENTS, MAX_OFFLINE_TOTAL_CENTS } from './offline-scanner.js';
import { unbookedCard } from './unbooked.js';

/** @returns {Promise<Content>} */
export async function drawScan() {
  const lastSale = output();
  const step = el('div');

  /** @param {Content} [outcome] of the sale before */
  function askForCode(outcome) {
    fill(lastSale, outcome);
    showStep(step, codeCard(askForAmount));
    refresh();
  }

  /** @param {string} code */
  async function askForAmount(code) {
    fill(lastSale);
    step.querySelector('input')?.select(); // if the code is refused, the next one replaces it
    const options = await lookUpCode(code.trim());
    const cards = options.map((option, index) => chargeCard(option, { autofocus: index === 0, onSold: askForCode }));
    const skip = el('button', { onclick: () => askForCode() }, t('scan.nextCustomer'));
    showStep(step, cards, row(skip));
  }

  askForCode();
  return [lastSale, step, await unbookedCard(), offlineTerms()];
}

/** @param {(code: string) => Promise<void>} onCode */
function codeCard(onCode) {
  const camera = output();
  const useCamera = { label: t('scan.useCamera'), run: async () => onCode(await scanWithCamera(camera)) };
  const label = [t('scan.enterCode'), el('small', t('scan.enterCodeHint'))];
  return card(
    null,
    row(button(useCamera, camera)),
    camera,
    form(inputField(label, 'code', { autofocus: true, spellcheck: 'false' }), {
      label: t('scan.continue'),
      run: ({ code }) => onCode(code),
    }),
  );
}

function offlineTerms() {
  const limits = { sale: formatEuros(MAX_OFFLINE_SALE_CENTS), total: formatEuros(MAX_OFFLINE_TOTAL_CENTS) };
  return el('small', t('scan.offlineTerms', limits));
}
