// PIN letters. Each is shown once, and never to the officer who created the card.
/** @import { Child } from '../../parts.js' */
/** @import { Address } from '../common/town.js' */
import { town } from '../common/town.js';
import {
  buttons,
  card,
  codeBlock,
  el,
  formatDay,
  letter,
  lines,
  note,
  read,
  showForPrinting,
  write,
} from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{order: string, preparer: string, at: string, mayPrint: boolean}} DueLetter */

/** @returns {Promise<number>} the letters that this officer may print */
export async function countPinLetters() {
  /** @type {DueLetter[]} */
  const due = await read('ListPinLetters');
  return due.filter(({ mayPrint }) => mayPrint).length;
}

/** @returns {Promise<Child>} */
export async function pinLettersCard() {
  /** @type {DueLetter[]} */
  const due = await read('ListPinLetters');
  return card(t('pins.title'), el('p', t('pins.explained')), lines(due.map(dueLine), t('pins.none')));
}

/** @param {DueLetter} due */
function dueLine({ order, preparer, at, mayPrint }) {
  const run = async () => {
    const sheet = pinLetter(await write('PrintPinLetter', { order }));
    showForPrinting(el('div.screen', note('warn', t('pins.printNow'))), sheet);
  };
  return [
    el('p', t('pins.cardOf', { preparer, at })),
    mayPrint ? buttons({ label: t('pins.print'), run }) : el('p.soft', t('reason.SawTheCode')),
  ];
}

/** @param {{parent: string, address: Address, holder: string, pin: string}} content */
function pinLetter({ parent, address, holder, pin }) {
  return letter(
    {
      sender: [town.name, town.address],
      recipient: [parent, `${address.street} ${address.number}`, `${address.postcode} ${address.place}`],
      references: [[t('letter.date'), formatDay(Date.now())]],
      subject: t('letter.subject'),
    },
    el('p', t('letter.dear', { parent })),
    el('p', t('letter.opening', { holder })),
    el('h3', t('letter.pin')),
    codeBlock(pin),
    el('ul', el('li', t('letter.typeYourself')), el('li', t('letter.keepApart')), el('li', t('letter.tries'))),
    el('p', t('letter.notYours')),
    town.help && el('p', t('letter.help', { help: town.help })),
    el('p', t('letter.regards'), el('br'), town.name),
  );
}
