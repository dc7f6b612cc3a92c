// Asks the town to pay back school costs.
/** @import { Child, Content, Right } from '../types.js' */
import { card, el } from '../../parts.js';
import { redraw } from '../router.js';
import { formatEuros, parseCents } from '../common/amounts.js';
import { fileToBase64 } from '../common/base64.js';
import { ensure, refuse } from '../common/errors.js';
import { form, inputField, pastDayField, selectField, unitsField } from '../common/forms.js';
import { signPass } from '../common/keys.js';
import { isForShops, isUsable, offerOfRight } from '../common/rights.js';
import { ask } from '../common/server.js';
import { town } from '../common/state.js';
import { EXPENSES } from '../texts/labels.js';
import { t } from '../texts/texts.js';
import { backToCredit } from './credit.js';
import { childAt, currentFamily, keyOfRight } from './family.js';

const SHOWN_IBAN_DIGITS = 4;
const MAX_PHOTO_PIXELS = 1_600;
const JPEG_QUALITY = 0.7;

/**
 * @param {Record<string, string>} parameters `child` is the index of the child
 * @returns {Content}
 */
export function drawCosts(parameters) {
  const child = childAt(parameters.child);
  ensure(currentFamily().iban, 'NoIban');
  const rights = child.rights.filter((right) => isUsable(right) && !isForShops(right));
  return [rights.map((right) => claimCard(child, right)), backToCredit()];
}

/**
 * @param {Child} child
 * @param {Right} right
 */
function claimCard(child, right) {
  const offer = offerOfRight(right);
  const number = Date.now(); // fixed for this form, so that pressing twice makes one request

  /**
   * @param {Record<string, string>} values
   * @param {Record<string, File>} files
   */
  async function send({ expense, amount, date }, { photo }) {
    const terms = { scheme: right.owner.scheme, submitter: town.office, upTo: parseCents(amount), number };
    const pass = await signPass(await keyOfRight(right), terms);
    await ask('claimCosts', { expense, date, pass, photo: photo ? await fileToBase64(await shrink(photo)) : '' });
    await redraw(t('costs.received'), 'holder/spent');
  }

  const fields = [
    selectField(t('costs.expense'), 'expense', EXPENSES),
    unitsField(offer, 'amount'),
    pastDayField(t('costs.date'), 'date'),
    offer.form === 'BILLS' && inputField(t('claim.photo'), 'photo', { type: 'file', accept: 'image/*' }),
  ];
  const balance = { left: formatEuros(right.left), ibanEnd: currentFamily().iban.slice(-SHOWN_IBAN_DIGITS) };
  return card(
    `${offer.title}: ${child.name}`,
    el('p', t('costs.balance', balance)),
    form(fields, { label: t('common.send'), run: send }),
  );
}

/**
 * Draws a photo again as a small JPEG. That also removes its metadata, such as the place where it was taken.
 * @param {File} photo
 * @returns {Promise<Blob>}
 */
async function shrink(photo) {
  const image = await createImageBitmap(photo).catch(() => refuse('BadPhoto'));
  const scale = Math.min(1, MAX_PHOTO_PIXELS / Math.max(image.width, image.height));
  const canvas = new OffscreenCanvas(image.width * scale, image.height * scale);
  const context = canvas.getContext('2d') ?? refuse('BadPhoto');
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob({ type: 'image/jpeg', quality: JPEG_QUALITY });
}
