// The letters for the families that have not activated a phone, ready to print.
/** @import { Content, Letter } from '../types.js' */
import { el } from '../../parts.js';
import { ask } from '../common/server.js';
import { town } from '../common/state.js';
import { codeBlock, linkButton } from '../common/widgets.js';
import { t } from '../texts/texts.js';
import { printBar } from './printing.js';

/** The operation `letters` answers with at most this many. */
const PAGE_SIZE = 100;

/**
 * @param {Record<string, string>} parameters `after` is the last client number of the page before
 * @returns {Promise<Content>}
 */
export async function drawLetters({ after = '' }) {
  const letters = await ask('letters', { after });
  const lastOfFullPage = letters.at(PAGE_SIZE - 1);
  return [
    el('p.screen', t('letters.count', { count: letters.length })),
    printBar(
      lastOfFullPage && linkButton(`office/letters?after=${lastOfFullPage.household.number}`, t('letters.next')),
    ),
    letters.map(letterSheet),
  ];
}

/**
 * One letter, on a sheet of its own.
 * @param {Letter} letter
 * @returns {HTMLElement}
 */
export function letterSheet({ household, code }) {
  const addressLines = [household.name, ...household.address.split(', ')].map((line) => el('div', line));
  const steps = [
    el('li', t('letter.stepOpen', { address: location.host + location.pathname })),
    el('li', t('letter.stepChoose')),
    el('li', t('letter.stepEnter')),
  ];
  return el(
    'section.sheet',
    el('b', t('letter.sender', { town: town.name })),
    el('address', addressLines),
    el('h2', t('letter.subject')),
    el('p', t('letter.greeting', { name: household.name })),
    el('p', t('letter.intro')),
    el('ol', steps),
    codeBlock(code),
    el('p', t('letter.worksOnce')),
    el('p', t('letter.help', { help: town.help })),
  );
}
