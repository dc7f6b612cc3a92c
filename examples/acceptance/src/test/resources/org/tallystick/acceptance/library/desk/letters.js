// A letter for each member, in Dutch whatever the language of the screen.
import { codeBox, el, formatsIn, letter, printBar, qrCodes, read } from '../kit/kit.js';
import { t } from '../texts.js';

export async function drawLetters() {
  /** @type {import('./members.js').Listed[]} */
  const members = await read('Members');
  const pictures = await qrCodes(members.map(({ code }) => code));
  const dutch = t.in('nl');
  const letters = members.map(({ member, code }, index) =>
    letter(
      {
        language: 'nl',
        sender: [dutch('name'), 'Brink 1, 9401 AA Assen'],
        recipient: [member.name, member.street, '9402 BB  ASSEN'],
        references: [[dutch('date'), formatsIn('nl').formatDay('2027-03-05')]],
        subject: dutch('welcome'),
      },
      el('p', dutch('greeting', { name: member.name })),
      el('p', dutch('yearlyFee', { fee: member.fee })),
      codeBox(dutch('enterCode'), code, pictures[index]),
      el('p', dutch('help')),
    ),
  );
  return [printBar(), letters];
}
