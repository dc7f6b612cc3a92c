// The main point-of-sale screen. It alternates between scanning a customer's code and charging an amount.
/** @import { Child } from '../../parts.js' */
/** @import { PaymentOption } from './lookup.js' */
import { button, card, codeField, el, fill, form, output, refresh, row, scanWithCamera, showStep } from '../kit/kit.js';
import { chargeCard } from './charge.js';
import { endCheckout } from './consent.js';
import { lookUpCode } from './lookup.js';
import { MAX_OFFLINE_SALE_CENTS, MAX_OFFLINE_TOTAL_CENTS } from './offline-scanner.js';
import { atTill } from './rejections.js';
import { t } from './texts.js';
import { unbookedCard } from './unbooked.js';

/**
 * @param {Record<string, string>} _
 * @param {AbortSignal} signal
 * @returns {Promise<Child>}
 */
export async function drawScan(_, signal) {
  const lastSale = output();
  const step = el('div');

  /** @type {PaymentOption[]} of the customer at the counter */
  let options = [];

  /** @param {Child} [outcome] of the sale before */
  function askForCode(outcome) {
    options = [];
    fill(lastSale, outcome);
    showStep(step, codeCard(askForAmount));
    refresh();
  }

  function giveUp() {
    options.slice(0, 1).forEach((option) => endCheckout(option));
    askForCode();
  }

  /** @param {string} code */
  async function askForAmount(code) {
    fill(lastSale);
    step.querySelector('input')?.select(); // if the code is rejected, the next one replaces it
    options = await lookUpCode(code.trim());
    const cards = options.map((option, index) => chargeCard(option, { autofocus: index === 0, onEnd: askForCode }));
    showStep(step, cards, row(el('button', { onclick: giveUp }, t('scan.nextCustomer'))));
  }

  signal.addEventListener('abort', () => options.slice(0, 1).forEach((option) => endCheckout(option)));
  askForCode();
  const terms = t('scan.offlineTerms', { sale: MAX_OFFLINE_SALE_CENTS, total: MAX_OFFLINE_TOTAL_CENTS });
  return [lastSale, step, await unbookedCard(), el('small', terms)];
}

/** @param {(code: string) => Promise<void>} onCode */
function codeCard(onCode) {
  const camera = output();
  const useCamera = { label: t('scan.useCamera'), run: atTill(async () => onCode(await scanWithCamera(camera))) };
  const label = [t('scan.enterCode'), el('small', t('scan.enterCodeHint'))];
  const field = codeField(label, 'code', { autofocus: true, autocapitalize: 'off' });
  return card(
    null,
    row(button(useCamera, camera)),
    camera,
    form(field, { label: t('scan.continue'), run: atTill(({ code }) => onCode(code)) }),
  );
}
