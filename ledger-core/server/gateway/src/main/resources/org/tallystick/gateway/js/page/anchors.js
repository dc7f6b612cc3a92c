// Fetches a proof's anchor and shows the external witnesses' attestations.
import { addAnchor } from '../../tallystick.js';
import { actionButton, download, output } from './actions.js';
import { el, link, note, quotedNames } from './elements.js';
import { number, time } from './formats.js';
import { session, shownSchema } from './session.js';
import { phrase, t } from './texts.js';

/** @import { Anchor, Proof } from '../../tallystick.js' */
/** @import { Testimony } from '../client/anchors.js' */

/** @typedef {(instant: string) => HTMLElement | string} ShowTime */

/** @param {string} kind as the file has it */
function kindName(kind) {
  if (kind === 'rfc3161' || kind === 'ethereum') {
    return t(kind === 'rfc3161' ? 'anchor.timeStamp' : 'anchor.ethereum');
  }
  return quotedNames([kind]);
}

/**
 * @param {Testimony} receipt
 * @param {ShowTime} showTime
 */
function receiptSentence({ status, kind, witness = '', time: stamped = '', validUntil = '', reason }, showTime) {
  if (status === 'CONFIRMED' || status === 'LAPSED') {
    const values = { witness: quotedNames([witness]), time: showTime(stamped), end: showTime(validUntil) };
    return el('p', status === 'LAPSED' ? phrase('anchor.lapsed', values) : phrase('anchor.confirmed', values));
  }
  const values = { kind: kindName(kind) };
  const sentence = status === 'REFUTED' ? phrase('anchor.refuted', values) : phrase('anchor.unchecked', values);
  return el('p', sentence, ' ', el('small', { lang: 'en' }, `(${reason})`));
}

/**
 * @param {Anchor} anchor
 * @param {boolean} [linksToTrust] false on a page that lacks that screen
 * @param {ShowTime} [showTime] for a page whose other times are not in the reader's zone
 */
export function anchorNote({ size, existedBy, receipts }, linksToTrust = true, showTime = time) {
  const earliest = receipts.find((receipt) => receipt.status === 'CONFIRMED' && receipt.time === existedBy);
  const headline = existedBy
    ? phrase('anchor.existedBy', { time: showTime(existedBy), witness: quotedNames([earliest?.witness ?? '']) })
    : t('anchor.unconfirmed');
  return note(
    existedBy ? 'good' : 'warn',
    el('strong', headline),
    existedBy && el('p', t('anchor.earlier')),
    el('p', phrase('anchor.size', { size: number(size) })),
    receipts.map((receipt) => receiptSentence(receipt, showTime)),
    linksToTrust && el('p', el('small', link('trust', t('trust.authorities')))),
  );
}

/**
 * A button that fetches the anchor of a proof, on a ledger that has anchors.
 * @param {Proof} proof
 */
export function anchorOffer(proof) {
  if (!shownSchema('anchors')) {
    return null;
  }
  const result = output();
  const fetchAnchor = async () => {
    const anchored = await addAnchor(session.client, proof.file);
    return [anchored.anchor && anchorNote(anchored.anchor), el('p', saveButton(anchored, t('anchor.download')))];
  };
  return [el('p', actionButton(t(proof.anchor ? 'anchor.renew' : 'anchor.add'), result, fetchAnchor, false)), result];
}

/**
 * A button that downloads a proof's file.
 * @param {Proof} proof
 */
export function saveButton(proof, text = t('proof.download')) {
  return el('button', { onclick: () => download(`block-${proof.height}.proof`, proof.file) }, text);
}
