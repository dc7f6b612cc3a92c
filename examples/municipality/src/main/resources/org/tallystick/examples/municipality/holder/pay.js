// Paying at a till. The phone shows one QR code for all rights of a child, which consents to a small amount.
// For a larger amount, or after the cashier has typed the digits, the till's request appears here to be confirmed.
/** @import { Content, Right, SignedPass, TillRequest } from '../types.js' */
import { el, fill, note, output } from '../../parts.js';
import { redraw } from '../router.js';
import { countsVisits, formatUnits } from '../common/amounts.js';
import { ensure, refuse } from '../common/errors.js';
import { firstNameOf, formatList } from '../common/format.js';
import { form } from '../common/forms.js';
import { signPass } from '../common/keys.js';
import { PASS_LIFETIME, formatPasses } from '../common/passes.js';
import { isForShops, isUsable, offerOfRight } from '../common/rights.js';
import { ask } from '../common/server.js';
import { offerOf } from '../common/state.js';
import { SECOND, pause } from '../common/time.js';
import { codeBlock, explain, qrCode, showStep } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { backToCredit } from './credit.js';
import { childAt, keyOfRight } from './family.js';

const MAX_CENTS_WITHOUT_CONFIRMING = 5_000;

/** A QR code with more passes is too dense to scan. The digits reach all rights. */
const MAX_PASSES_IN_QR = 4;

/** A till refuses an old QR code, so the phone signs a fresh one this often. */
const QR_RENEWAL_INTERVAL = 30 * SECOND;

const POLL_INTERVAL = SECOND;

/**
 * @param {Record<string, string>} parameters `child` is the index of the child
 * @param {AbortSignal} signal ends the polling
 * @returns {Promise<Content>}
 */
export async function drawPay(parameters, signal) {
  const child = childAt(parameters.child);
  const rights = child.rights.filter((right) => isUsable(right) && isForShops(right));
  ensure(rights.length > 0, 'NothingLeft');
  const checkout = new Checkout(firstNameOf(child), rights, signal);
  await checkout.update();
  checkout.keepUpdating();
  return [checkout.regions(), backToCredit()];
}

/** One visit to a till. All its passes have the same number, so each right pays at most once. */
class Checkout {
  #firstName;
  #rights;
  #signal;
  #openedAt = Date.now();
  #passNumber = this.#openedAt;

  #confirmed = output();
  #stage = el('section.centre');
  #trouble = output();

  /** Identifies what the stage shows, so that it is drawn only when it changes. */
  #shown = '';

  /**
   * @param {string} firstName
   * @param {Right[]} rights
   * @param {AbortSignal} signal
   */
  constructor(firstName, rights, signal) {
    this.#firstName = firstName;
    this.#rights = rights;
    this.#signal = signal;
  }

  regions() {
    return [this.#confirmed, this.#stage, this.#trouble];
  }

  /** Updates until the user leaves. A problem is shown once, and stays until an update succeeds. */
  async keepUpdating() {
    await pause(POLL_INTERVAL);
    while (!this.#signal.aborted) {
      try {
        await this.update();
      } catch (error) {
        if (!this.#trouble.hasChildNodes()) {
          fill(this.#trouble, explain(error));
        }
      }
      await pause(POLL_INTERVAL);
    }
  }

  /** Asks the server what has happened at the till, and shows that. */
  async update() {
    const owners = this.#rights.map((right) => right.owner);
    const { code: digits, asked, paid } = await ask('show', { rights: owners, number: this.#passNumber });
    if (paid && !this.#signal.aborted) {
      const amount = formatUnits(offerOf(paid.scheme), paid.amount);
      await redraw(t('pay.paid', { amount }), 'holder/');
      return;
    }
    const renewals = Math.floor((Date.now() - this.#openedAt) / QR_RENEWAL_INTERVAL);
    const wanted = JSON.stringify(asked ?? [digits, renewals]);
    if (wanted !== this.#shown) {
      await (asked ? this.#showRequest(asked) : this.#showCodes(digits));
      this.#shown = wanted;
    }
    fill(this.#trouble);
  }

  /** @param {string} digits */
  async #showCodes(digits) {
    const rights = this.#rights.slice(0, MAX_PASSES_IN_QR);
    const validUntil = new Date(Date.now() + PASS_LIFETIME).toISOString();
    const passes = await Promise.all(
      rights.map((right) => this.#sign(right, { upTo: limitWithoutConfirming(right), validUntil })),
    );
    fill(
      this.#stage,
      el('h2', this.#firstName),
      t('pay.showQr'),
      await qrCode(formatPasses(passes)),
      el('p', t('pay.sayDigits')),
      codeBlock(digits),
      el('small', t('pay.limits', { limits: formatList(rights.map(describeLimit)) })),
    );
  }

  /** @param {TillRequest} request */
  #showRequest(request) {
    const offer = offerOf(request.card.scheme);
    fill(this.#confirmed);
    showStep(
      this.#stage,
      el('h2', t('pay.request', { shop: request.name })),
      el('p.figure', formatUnits(offer, request.amount)),
      el('p.soft', `${offer.title}, ${this.#firstName}`),
      form(
        [],
        { label: t('pay.confirm'), run: () => this.#confirm(request) },
        { label: t('pay.decline'), run: () => this.#decline(request) },
      ),
    );
  }

  /** @param {TillRequest} request */
  async #confirm(request) {
    const right = this.#rights.find(({ owner }) => owner.scheme.name === request.card.scheme.name) ?? refuse('NoRight');
    const pass = await this.#sign(right, { upTo: request.amount, submitter: request.shop });
    await ask('answerTill', { asked: request, pass });
    fill(this.#confirmed, note('warn', t('pay.confirmed')));
  }

  /** @param {TillRequest} request */
  async #decline(request) {
    await ask('answerTill', { asked: request });
    fill(this.#confirmed);
  }

  /**
   * @param {Right} right
   * @param {{upTo: number, submitter?: string, validUntil?: string}} terms
   * @returns {Promise<SignedPass>}
   */
  async #sign(right, terms) {
    return signPass(await keyOfRight(right), { scheme: right.owner.scheme, number: this.#passNumber, ...terms });
  }
}

/** @param {Right} right */
function limitWithoutConfirming(right) {
  return Math.min(right.left, countsVisits(offerOfRight(right)) ? 1 : MAX_CENTS_WITHOUT_CONFIRMING);
}

/** @param {Right} right */
function describeLimit(right) {
  const offer = offerOfRight(right);
  return `${formatUnits(offer, limitWithoutConfirming(right))} (${offer.title})`;
}
