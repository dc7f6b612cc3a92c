// The auditor's list of all complaints: subject, people involved and outcome.
/** @import { Child } from '../../parts.js' */
/** @import { Column } from '../kit/tables.js' */
/** @import { ComplaintView } from './lines.js' */
import { card, dataTable, el, formatList, link, linkButton, pathInRole, read, row, timeColumn } from '../kit/kit.js';
import { complaintBadge, complaintSubject } from './lines.js';
import { t } from './texts.js';

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawComplaints({ before = '0' }) {
  const { complaints, next } = await read('ListComplaints', { before });
  /** @type {Column<ComplaintView>[]} */
  const columns = [
    timeColumn(t('complaints.when'), ({ at }) => at),
    { title: t('complaints.about'), value: complaintSubject },
    { title: t('complaints.involved'), value: ({ involved }) => formatList(involved.map(({ name }) => name)) },
    { title: t('complaints.state'), value: (complaint) => complaintBadge(complaint).textContent, show: complaintBadge },
    {
      title: t('complaints.trail'),
      show: ({ household }) => link(pathInRole('journal', { dossier: household }), t('complaints.journal')),
    },
  ];
  const name = t('complaints.title');
  return card(
    null,
    el('p', t('complaints.intro')),
    dataTable({ name, columns, rows: complaints, empty: t('complaints.none'), exportAs: name }),
    next && row(linkButton(pathInRole('complaints', { before: next }), t('complaints.older'))),
  );
}
