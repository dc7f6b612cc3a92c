// The town's signing keys. Every change needs four-eyes approval, but a theft report suspends issuing at once.
/** @import { Child } from '../../parts.js' */
import {
  badge,
  buttons,
  card,
  confirmation,
  disclosure,
  download,
  el,
  ensure,
  facts,
  form,
  formatDay,
  formatIsoDay,
  formatMoment,
  formatNumber,
  inputField,
  note,
  read,
  saveAndRedraw,
  selectField,
  startOfDay,
} from '../kit/kit.js';
import { latestKinds } from './parts.js';
import { t } from './texts.js';

/**
 * As `CertificateOperations.AdmittedKey`.
 * @typedef {object} AdmittedKey
 * @property {number} number
 * @property {'SIGNING' | 'RETIRED' | 'STOLEN' | 'EXPIRED'} standing
 * @property {string} from
 * @property {string} signsUntil
 * @property {string} expires
 * @property {string} [stolen]
 * @property {number} revoked
 * @property {number} vouched
 * @property {boolean} isHeld
 * @property {boolean} hasChain
 */

/** @typedef {{publicKey: string, signingRequest: string}} SpareKey */
/** @typedef {{admitted: AdmittedKey[], spare: SpareKey[], isIssuingSuspended: boolean}} KeyList */

const TONES = { SIGNING: 'good', RETIRED: 'warn', STOLEN: 'bad', EXPIRED: 'warn' };
const YEAR_IN_DAYS = 366;
const MAX_DAYS = 1_827;
const SHOWN_DIGITS = 16;

/** @returns {Promise<KeyList>} */
export function listKeys() {
  return read('ListIssuerKeys');
}

/** @returns {Promise<Child>} */
export async function drawKeys() {
  const [{ admitted, spare, isIssuingSuspended }, kinds] = await Promise.all([listKeys(), latestKinds()]);
  const longest = Math.max(YEAR_IN_DAYS, ...kinds.map(({ days }) => days));
  const make = { label: t('keys.make'), run: () => saveAndRedraw('MakeIssuerKey', {}, t('keys.isMade')) };
  const next = card(
    t('keys.next'),
    el('p', t('keys.explained')),
    spare.length > 0 ? spare.map((key) => admissionForm(key, longest)) : buttons(make),
  );
  return [
    isIssuingSuspended && note('warn', t('reason.IssuingSuspended')),
    el('div.halves', el('div', admitted.length > 0 ? admitted.map(keyCard) : card(null, t('keys.none'))), next),
  ];
}

/**
 * @param {SpareKey} key
 * @param {number} longest the days for which a certificate of any kind can be valid
 */
function admissionForm({ publicKey, signingRequest }, longest) {
  const days = { type: 'number', min: 1, max: MAX_DAYS };
  const save = el(
    'button',
    { type: 'button', onclick: () => download('issuer-key.csr', signingRequest) },
    t('keys.savePublic'),
  );
  const fields = [
    facts([t('keys.publicKey'), el('code', `${publicKey.slice(0, SHOWN_DIGITS)}…`)]),
    inputField(t('keys.signingDays'), 'signingDays', { ...days, value: YEAR_IN_DAYS }),
    inputField(t('keys.validityDays'), 'validityDays', { ...days, value: longest }),
    disclosure(
      t('keys.forWallets'),
      el('p', t('keys.chainExplained')),
      el('p', save),
      inputField(t('keys.chain'), 'chain', { type: 'file', required: false }),
    ),
  ];
  /** @type {import('../kit/forms.js').FormAction['run']} */
  const run = async (values, files) => {
    const terms = { signingDays: Number(values.signingDays), validityDays: Number(values.validityDays) };
    return saveAndRedraw('AdmitIssuerKey', { publicKey, ...terms, chain: await files.chain.text() });
  };
  return form(fields, { label: t('common.askApproval'), run });
}

/** @param {AdmittedKey} key */
function keyCard(key) {
  const { number, standing } = key;
  const isInUse = standing === 'SIGNING' || standing === 'RETIRED';
  return card(
    t('key.title', { number }),
    el('p', badge(TONES[standing], t(`keyStanding.${standing}`))),
    isInUse && !key.isHeld && note('warn', t('key.notHeld')),
    facts(
      [t('key.signs'), `${formatDay(key.from)} – ${formatDay(key.signsUntil)}`],
      [t('key.expires'), formatDay(key.expires)],
      [t('key.revoked'), formatNumber(key.revoked)],
      key.stolen
        ? [t('key.vouched'), formatNumber(key.vouched)]
        : [t('key.hasChain'), t(key.hasChain ? 'value.yes' : 'value.no')],
    ),
    standing === 'SIGNING' && endingForm('retire', 'RetireIssuerKey', number),
    isInUse && endingForm('theft', 'ReportKeyStolen', number),
    standing === 'STOLEN' && key.stolen && vouchingForm(number, key.stolen),
  );
}

/**
 * @param {'retire' | 'theft'} ending
 * @param {string} operation
 * @param {number} key
 */
function endingForm(ending, operation, key) {
  const run = () => saveAndRedraw(operation, { key });
  const action = form(confirmation(t(`${ending}.sure`)), { label: t(`${ending}.now`), run });
  return disclosure(t(`${ending}.title`), el('p', t(`${ending}.explained`)), action);
}

/**
 * @param {number} key
 * @param {string} stolen when that was reported
 */
function vouchingForm(key, stolen) {
  const choices = { day: t('vouch.serverToo'), all: t('vouch.onlyKey') };
  const fields = [
    el('p', t('vouch.explained', { reported: formatMoment(stolen) })),
    selectField(t('vouch.extent'), 'extent', choices),
    inputField(t('vouch.day'), 'day', { type: 'date', required: false, max: formatIsoDay(stolen) }),
  ];
  /** @param {Record<string, string>} values */
  const run = ({ extent, day }) => {
    ensure(extent === 'all' || day, 'NoDayOfBreakIn');
    return saveAndRedraw('VouchForCertificates', { key, filedBefore: extent === 'all' ? stolen : startOfDay(day) });
  };
  return disclosure(t('vouch.title'), form(fields, { label: t('common.askApproval'), run }));
}
