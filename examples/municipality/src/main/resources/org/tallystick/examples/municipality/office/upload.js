// Grants a scheme to the children in a CSV file. The officer first sees a forecast of what would change.
/** @import { Content, Forecast, SchemeId } from '../types.js' */
import { card, el, facts, fill, link, output, table } from '../../parts.js';
import { redraw } from '../router.js';
import { formatEuros } from '../common/amounts.js';
import { fileToBase64 } from '../common/base64.js';
import { ensure } from '../common/errors.js';
import { form, inputField } from '../common/forms.js';
import { ask } from '../common/server.js';
import { schemeOf } from '../common/state.js';
import { SECOND, pause } from '../common/time.js';
import { badge, explain, progressBar } from '../common/widgets.js';
import { reasonText, t } from '../texts/texts.js';

/** @typedef {{scheme: SchemeId, file: string}} Upload a list in Base64, and the scheme that it is for */

const EXAMPLE_FILE = 'example.csv';
const POLL_INTERVAL = 0.5 * SECOND;

/** The kinds of remark whose line still counts. Any other remark means that its line is left out. */
const MERE_NOTICES = ['FewerChildren', 'MissingChild', 'Updated', 'NewIban', 'OldIban'];

/**
 * @param {Record<string, string>} parameters `scheme` is the name of the scheme
 * @returns {Content}
 */
export function drawUpload(parameters) {
  const { scheme, offer } = schemeOf({ name: parameters.scheme });
  const preview = output();
  const clearPreview = () => fill(preview);

  /** @param {Blob} list */
  async function showPreview(list) {
    clearPreview();
    const upload = { scheme, file: await fileToBase64(list) };
    fill(preview, forecastPart(await ask('previewList', upload), upload));
  }

  async function showExample() {
    const response = await fetch(EXAMPLE_FILE);
    await showPreview(await response.blob());
  }

  const example = el('a', { href: EXAMPLE_FILE, download: '' }, t('upload.exampleLink'));
  const field = inputField(t('upload.list'), 'file', {
    type: 'file',
    accept: '.csv,.txt',
    required: false,
    onchange: clearPreview,
  });
  return card(
    offer.title,
    el('p', t('upload.beforeExample'), example, t('upload.afterExample')),
    form(
      field,
      { label: t('upload.check'), run: (_, { file }) => showPreview(file) },
      { label: t('upload.tryExample'), run: showExample },
    ),
    preview,
  );
}

/**
 * @param {Forecast} forecast
 * @param {Upload} upload
 */
function forecastPart(forecast, upload) {
  return [
    el('h3', t('upload.forecast')),
    facts(
      [t('upload.grants'), el('b', forecast.grants)],
      [t('upload.total'), el('b', formatEuros(forecast.cents))],
      [t('upload.alreadyIssued'), forecast.alreadyIssued],
      [t('upload.newFamilies'), forecast.newFamilies],
    ),
    forecast.remarkCount > 0 && remarksTable(forecast),
    forecast.fitsBudget ? grantForm(upload) : explain({ reason: 'SoldOut' }),
  ];
}

/** @param {Forecast} forecast */
function remarksTable({ remarkCount, remarks }) {
  const title = t('upload.remarks', { count: remarkCount });
  const heads = [t('upload.line'), t('common.name'), t('upload.remark'), t('upload.result')];
  const rows = remarks.map(({ line, name, kind }) => [
    line,
    name,
    reasonText(kind),
    MERE_NOTICES.includes(kind) ? badge('warn', t('upload.notice')) : badge('bad', t('upload.leftOut')),
  ]);
  return [el('h3', title), table(title, heads, rows)];
}

/** @param {Upload} upload */
function grantForm(upload) {
  const bar = progressBar(100);
  const grant = async () => {
    await ask('importList', upload);
    await followImport(bar.show);
    await redraw([t('upload.done'), link('office/letters', t('upload.printLetters'))], 'office/');
  };
  return form(bar.element, { label: t('upload.grant'), run: grant });
}

/**
 * Waits until the server has worked through the list.
 * @param {(percent: number) => void} onProgress
 */
async function followImport(onProgress) {
  let progress;
  do {
    await pause(POLL_INTERVAL);
    progress = await ask('importProgress');
    onProgress(progress.percent);
    ensure(!progress.problem, progress.problem);
  } while (progress.running);
}
