// Asking a person, and moving the credit to another phone.
/** @import { Content } from '../types.js' */
import { card, el, note } from '../../parts.js';
import { buttons } from '../common/forms.js';
import { questionsCard } from '../common/questions.js';
import { ask } from '../common/server.js';
import { codeBlock, qrCode } from '../common/widgets.js';
import { t } from '../texts/texts.js';

/** @returns {Promise<Content>} */
export async function drawHelp() {
  return [await questionsCard(), movingCard()];
}

function movingCard() {
  return card(t('moving.title'), el('p', t('moving.intro')), buttons({ label: t('moving.showCode'), run: movingCode }));
}

async function movingCode() {
  const code = await ask('movingCode');
  const address = `${location.origin}${location.pathname}#/holder?code=${code}`;
  return el('div.centre', await qrCode(address), codeBlock(code), note('warn', t('moving.keepSecret')));
}
