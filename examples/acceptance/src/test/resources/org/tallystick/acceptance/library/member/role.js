// A member's phone, which sends the code of a letter.
import { card, codeField, connectWith, el, form, note, ownKey, parseCode, storageWarning, write } from '../kit/kit.js';
import { t } from '../texts.js';

export const narrow = true;

let letterCode = '';

/** @param {string} [code] */
export async function start(code) {
  letterCode = code ?? letterCode;
  await connectWith(await ownKey('phone'));
}

async function drawActivation() {
  /** @param {Record<string, string>} values */
  const activate = async ({ code }) =>
    note('good', t('greeting', { name: await write('Activate', { code: parseCode(code) }) }));
  const field = codeField(t('code'), 'code', { value: letterCode });
  return card(
    null,
    el('p.lead', t('enterCode')),
    form(field, { label: t('start'), run: activate }),
    await storageWarning(),
  );
}

export const screens = { '': { title: t('welcome'), draw: drawActivation } };
