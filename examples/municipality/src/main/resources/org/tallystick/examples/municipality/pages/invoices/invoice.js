// One invoice or credit note: the printable document, its files, and how each party accepted it.
/** @import { Child } from '../../parts.js' */
/** @import { Progress } from './parts.js' */
/** @import { InvoiceId } from './paths.js' */
/** @import { InvoiceDocument } from './sheet.js' */
import { town } from '../common/town.js';
import {
  actionButton,
  card,
  commas,
  disclosure,
  download,
  el,
  ensure,
  explain,
  fill,
  formatMoment,
  formatMoney,
  fromBase64,
  link,
  messageOf,
  note,
  output,
  pathInRole,
  printBar,
  read,
  row,
  table,
} from '../kit/kit.js';
import { progressBadge } from './parts.js';
import { invoicePath, printedNumber } from './paths.js';
import { checkProof } from './proof.js';
import { invoiceSheet } from './sheet.js';
import { t } from './texts.js';

/** @typedef {{work: string, amount: number, approved: string, accepted: string, silenceSince?: string}} Acceptance */

/**
 * @typedef {object} InvoiceView
 * @property {InvoiceDocument} document
 * @property {string} agreement
 * @property {string} period
 * @property {Progress} progress
 * @property {InvoiceId} [credits]
 * @property {InvoiceId[]} creditNotes
 * @property {Acceptance[]} works
 */

/**
 * @param {Record<string, string>} parameters as `invoicePath` writes them
 * @returns {Promise<Child>}
 */
export async function drawInvoice({ supplier, year, number }) {
  ensure(Boolean(supplier) && [year, number].every((part) => /^\d{1,9}$/.test(part)), 'NoInvoice');
  const id = { supplier: { name: supplier }, year: Number(year), number: Number(number) };
  /** @type {InvoiceView} */
  const view = await read('ShowInvoice', { invoice: id });
  const failure = output();
  /** @type {(text: string, operation: string, fields: object) => HTMLElement} */
  const saveButton = (text, operation, fields) => {
    const save = async () => {
      const { name, content } = await read(operation, { invoice: id, ...fields });
      download(name, fromBase64(content));
      return null;
    };
    return actionButton(text, failure, save, false, explain);
  };
  const files = printBar(
    saveButton(t('invoice.peppol'), 'DownloadInvoice', { profile: 'PEPPOL' }),
    saveButton(t('invoice.nlcius'), 'DownloadInvoice', { profile: 'NLCIUS' }),
    saveButton(t('invoice.proof'), 'ProveInvoice', { sinceEpoch: 0 }),
  );
  return [
    files,
    el('div.screen', failure, relations(view)),
    invoiceSheet(view.document, supplier === town.organisation),
    el('div.screen', proofCard(id, view)),
  ];
}

/** @param {InvoiceView} view */
function relations({ agreement, period, progress, credits, creditNotes }) {
  /** @param {InvoiceId} id */
  const linkTo = (id) => link(invoicePath(id), printedNumber(id));
  return el(
    'div.invoice-relations',
    row(
      progressBadge(progress, Boolean(credits)),
      link(pathInRole('agreement', { id: agreement }), t('invoice.toAgreement')),
      link(pathInRole('period', { agreement, period }), t('invoice.toStatements')),
      credits && el('span', t('sheet.credits'), ' ', linkTo(credits)),
      creditNotes.length > 0 && el('span', t('invoice.creditedBy'), ' ', commas(creditNotes.map(linkTo))),
    ),
  );
}

/**
 * @param {InvoiceId} id
 * @param {InvoiceView} view
 */
function proofCard(id, view) {
  const verdict = el('div', { role: 'status' }, el('p.soft', t('proof.checking')));
  checkProof(id, view.document).then(
    ({ signers, validators, height, recoveries }) =>
      fill(
        verdict,
        note('good', t('proof.holds', { signers: signers.length, validators, height })),
        recoveries.map((recovery) => note('warn', t('proof.recovery', { height: recovery.height }))),
      ),
    (error) => fill(verdict, note('bad', t('proof.fails'), ' ', messageOf(error))),
  );
  const command = el('code.invoice-command', 'tallystick check-proof FILE.proof --trust trust.json');
  return card(
    t('proof.title'),
    verdict,
    acceptances(view.works),
    disclosure(t('proof.outsider'), el('p', t('proof.outsiderSteps')), command, el('p', t('proof.outsiderReads'))),
  );
}

/** @param {Acceptance[]} works */
function acceptances(works) {
  const headings = [t('proof.work'), t('sheet.amount'), t('proof.approved'), t('proof.accepted')];
  const rows = works.map(({ amount, approved, accepted, silenceSince }, index) => [
    t('proof.workNumber', { place: index + 1 }),
    formatMoney(amount),
    formatMoment(approved),
    silenceSince ? t('proof.bySilence', { accepted, noticed: silenceSince }) : formatMoment(accepted),
  ]);
  return table(t('proof.title'), headings, rows);
}
