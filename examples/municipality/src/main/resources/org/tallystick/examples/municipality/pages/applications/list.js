// The officer's list of applications, and the form for one that arrived on paper.
/** @import { Child } from '../../parts.js' */
/** @import { ApplicationStatus } from './types.js' */
import { listSchemes } from '../common/town.js';
import {
  card,
  checkbox,
  dataTable,
  el,
  fill,
  form,
  inputField,
  link,
  linkButton,
  pathTo,
  read,
  redraw,
  row,
  timeColumn,
  write,
} from '../kit/kit.js';
import { evidencePicker, incomeFields, optionalText, tickedSchemes, typedIncome } from './fields.js';
import { t } from './texts.js';

/** @typedef {{id: string, name: string, at: string, status: ApplicationStatus, awaitsApproval: boolean}} ListedApplication */

/** @returns {Promise<Child>} */
export async function drawApplications() {
  const list = el('div', { 'aria-live': 'polite' }, await found(''));
  const search = form(inputField(t('list.search'), 'search', { required: false }), {
    label: t('list.find'),
    run: async (values) => {
      fill(list, await found(values.search));
    },
  });
  return [row(linkButton('office/paper-application', t('paper.title'))), card(null, list), card(null, search)];
}

/** @param {string} search stays out of the address, since it can be a BSN */
async function found(search) {
  /** @type {ListedApplication[]} */
  const rows = await read('FindApplications', { search });
  if (rows.length === 0) {
    return el('p', t(search ? 'list.notFound' : 'list.none'));
  }
  return dataTable({
    name: t('list.title'),
    rows,
    columns: [
      {
        title: t('review.applicant'),
        value: ({ name }) => name,
        show: ({ id, name }) => link(pathTo('office/application', { id }), name),
      },
      timeColumn(t('review.received'), ({ at }) => at),
      {
        title: t('list.status'),
        value: ({ status, awaitsApproval }) => (awaitsApproval ? t('review.awaitsApproval') : t(`status.${status}`)),
      },
    ],
  });
}

/** @returns {Promise<Child>} */
export async function drawPaperApplication() {
  const schemes = (await listSchemes()).filter(({ hasEnded }) => !hasEnded);
  const picker = evidencePicker({ required: false });
  const fields = [
    inputField(t('paper.bsn'), 'bsn', { inputmode: 'numeric' }),
    el(
      'fieldset',
      el('legend', t('review.schemes')),
      schemes.map(({ scheme, offer }, index) => checkbox(offer.title, `scheme-${index}`, { value: scheme.name })),
    ),
    incomeFields(),
    inputField([t('apply.iban'), el('small', t('apply.ibanHint'))], 'iban', { required: false }),
    picker.element,
    optionalText(t('review.remark'), 'remark'),
  ];
  /** @param {Record<string, string>} values */
  const run = async (values) => {
    const application = {
      schemes: tickedSchemes(values),
      income: typedIncome(values),
      iban: values.iban,
      remark: values.remark,
      wantsPaper: true,
    };
    const id = await picker.send((evidence) =>
      write('EnterApplication', { bsn: values.bsn, form: { ...application, evidence } }),
    );
    await redraw(t('paper.entered'), pathTo('office/application', { id }));
  };
  return card(null, el('p', t('paper.intro')), form(fields, { label: t('paper.enter'), run }));
}
