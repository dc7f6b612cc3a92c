// Search, print, revoke and erase the certificates that the town has issued.
/** @import { Child } from '../../parts.js' */
/** @import { Certificate, Line } from './parts.js' */
import {
  buttons,
  card,
  confirmation,
  dataTable,
  disclosure,
  el,
  form,
  formatDay,
  inputField,
  link,
  pathInRole,
  read,
  redraw,
  saveAndRedraw,
} from '../kit/kit.js';
import { certificateFacts, isGood, standingBadge, worded } from './parts.js';
import { printForm } from './sheet.js';
import { t } from './texts.js';

/** Names are kept out of the URL, and therefore out of the browser history. */
let search = '';

/** @returns {Promise<Child>} */
export async function drawRegister() {
  /** @type {Line[]} */
  const rows = await read('FindCertificates', { search });
  /** @type {import('../kit/kit.js').Column<Line>[]} */
  const columns = [
    {
      title: t('certificate.subject'),
      value: ({ subject }) => subject,
      show: ({ id, subject }) => link(pathInRole('certificate', { id }), subject),
    },
    { title: t('request.kind'), value: ({ title }) => worded(title) },
    {
      title: t('certificate.issuedAt'),
      value: ({ issuedAt }) => issuedAt,
      show: ({ issuedAt }) => formatDay(issuedAt),
    },
    { title: t('certificate.standing'), value: (line) => line.standing, show: (line) => standingBadge(line.standing) },
  ];
  /** @param {Record<string, string>} values */
  const run = (values) => {
    search = values.search;
    return redraw();
  };
  const field = inputField(t('register.search'), 'search', { required: false, value: search, type: 'search' });
  const erase = { label: t('register.eraseExpired'), run: () => saveAndRedraw('EraseExpiredCertificates', {}) };
  return [
    card(
      null,
      form(field, { label: t('register.find'), run }),
      dataTable({ name: t('register.title'), columns, rows, empty: t('register.none') }),
    ),
    disclosure(t('register.tidy'), el('p', t('register.tidyExplained')), buttons(erase)),
  ];
}

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawCertificate({ id }) {
  /** @type {Certificate} */
  const certificate = await read('ShowCertificate', { id });
  const { line, key } = certificate;
  const summary = t('certificate.signedWith', { form: t(line.isForPhone ? 'form.phone' : 'form.paper'), key });
  const details = card(
    worded(line.title),
    el('p', standingBadge(line.standing)),
    certificateFacts(certificate),
    el('p.soft', summary),
  );
  const hasEnded = line.standing === 'REVOKED' || line.standing === 'EXPIRED';
  const actions = [
    !line.isForPhone && !certificate.paper && el('p.soft', t('certificate.withheld')),
    isGood(line.standing) && Boolean(certificate.paper) && card(t('sheet.title'), printForm(certificate)),
    hasEnded ? erasureCard(id) : revocationCard(id),
  ];
  return el('div.halves', details, el('div', actions));
}

/** @param {string} id */
function revocationCard(id) {
  const run = () => saveAndRedraw('RevokeCertificates', { ids: [id] }, t('revoke.done'));
  const sure = confirmation(t('revoke.sure'));
  return card(t('revoke.title'), el('p', t('revoke.explained')), form(sure, { label: t('revoke.now'), run }));
}

/** @param {string} id */
function erasureCard(id) {
  const run = () => saveAndRedraw('EraseCertificate', { id });
  return card(t('erase.title'), el('p', t('erase.explained')), buttons({ label: t('common.askApproval'), run }));
}
