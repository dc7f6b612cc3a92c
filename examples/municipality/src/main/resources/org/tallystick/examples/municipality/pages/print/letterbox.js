// The demo's letterbox: shows what the print service would post. It exists only with demo staff.
/** @import { PostalLetter } from '../kit/paper.js' */
/** @import { Screen } from '../kit/router.js' */
import {
  buttons,
  card,
  el,
  form,
  formatMoment,
  inputField,
  language,
  lines,
  pathInRole,
  read,
  redraw,
  renderLetter,
  showForPrinting,
} from '../kit/kit.js';
import { importPrinterKey, openBatch } from '../kit/print/batch.js';
import './templates.js';
import { t } from './texts.js';

export { start } from './role.js';

const MAX_SHOWN = 30;

/** @returns {Promise<(PostalLetter & {createdAt: string})[]>} newest first */
async function allLetters() {
  /** @type {[{senderKey: string}, {privateKey: string, files: string[]}]} */
  const [{ senderKey }, { privateKey, files }] = await Promise.all([read('AboutPrinting'), read('OpenLetterbox')]);
  const key = await importPrinterKey(privateKey);
  const batches = await Promise.all(files.map((file) => openBatch(file, senderKey, key)));
  return batches
    .toSorted((first, second) => Date.parse(second.createdAt) - Date.parse(first.createdAt))
    .flatMap(({ createdAt, letters }) => letters.map((letter) => ({ ...letter, createdAt })));
}

/** @param {PostalLetter & {createdAt: string}} letter */
async function letterLine(letter) {
  const sheet = el('div', await renderLetter(letter, language));
  const run = () => {
    showForPrinting(sheet);
    return null;
  };
  return [
    el('b', letter.recipient.join(', ')),
    el('small', `${formatMoment(letter.createdAt)} · ${sheet.querySelector('h2')?.textContent ?? ''}`),
    buttons({ label: t('open'), run }),
  ];
}

/** @type {Screen['draw']} */
async function drawLetterbox({ to = '' }) {
  const letters = (await allLetters()).filter(({ recipient }) =>
    recipient.join(' ').toLowerCase().includes(to.toLowerCase()),
  );
  const search = form(inputField(t('to'), 'to', { value: to, required: false }), {
    label: t('search'),
    run: (values) => redraw(undefined, pathInRole('', { to: values.to })).then(() => null),
  });
  return [
    card(null, el('p', t('lead')), search),
    card(
      t('count', { count: letters.length }),
      lines(await Promise.all(letters.slice(0, MAX_SHOWN).map(letterLine)), t('none')),
      letters.length > MAX_SHOWN && el('p.soft', t('more')),
    ),
  ];
}

/** @type {Record<string, Screen>} */
export const screens = { '': { title: t('title'), draw: drawLetterbox } };
