// The letters with coupons, with a card and with its PIN. The print station renders them.
/** @import { Child } from '../../parts.js' */
/** @import { PostalLetter } from '../kit/paper.js' */
import { t as common } from '../common/texts.js';
import { town } from '../common/town.js';
import { codeBlock, defineLetterTemplate, el, formatsIn, letter, ticket } from '../kit/kit.js';
import { qrPicture } from '../kit/qr-picture.js';
import { couponMark } from './paper-list.js';
import { t } from './texts.js';

defineLetterTemplate('coupons', (postal) => {
  const { language, values, codes } = postal;
  const say = t.in(language);
  const count = Number(values.value.units);
  const amount =
    values.value.measure === 'USES'
      ? common.in(language)('quantity.uses', { count })
      : formatsIn(language).formatMoney(count);
  const terms = say('ticket.coupon', { last: values.last });
  const tickets = codes.map((code, index) =>
    printed(`${values.title}: ${amount}`, code, `${terms} ${couponMark(values.keys[index], language)}`),
  );
  return [sheet(postal, say('letter.coupons'), el('p', say('letter.enclosed'))), el('div.paper-sheet', tickets)];
});

defineLetterTemplate('card', (postal) => {
  const { language, values, codes } = postal;
  const say = t.in(language);
  const terms = say('ticket.card', { schemes: formatsIn(language).formatList(values.titles) });
  const card = printed(say('ticket.cardOf', { name: values.holder.split(' ')[0] }), codes[0], terms);
  return sheet(postal, say('letter.card'), [el('p', say('letter.cutOut')), card]);
});

defineLetterTemplate('pin', (postal) => {
  const say = t.in(postal.language);
  return sheet(postal, say('letter.subject'), [
    el('p', say('letter.opening', { holder: postal.values.holder })),
    el('h3', say('letter.pin')),
    codeBlock(postal.codes[0]),
    el('ul', el('li', say('letter.typeYourself')), el('li', say('letter.keepApart')), el('li', say('letter.tries'))),
  ]);
});

/**
 * @param {string} heading
 * @param {string} code
 * @param {string} terms
 */
function printed(heading, code, terms) {
  return ticket(heading, el('p', town.name), qrPicture(code), codeBlock(code), el('small', terms));
}

/**
 * @param {Required<PostalLetter>} postal
 * @param {string} subject
 * @param {Child} body
 */
function sheet({ recipient, language, values }, subject, body) {
  const say = t.in(language);
  const references = [[say('letter.date'), formatsIn(language).formatDay(values.date)]];
  return letter(
    { sender: [town.name, town.address], recipient, references, subject, language },
    el('p', say('letter.dear', { parent: values.parent })),
    body,
    el('p', say('letter.notYours'), ' ', town.help && say('letter.help', { help: town.help })),
    el('p', say('letter.regards'), el('br'), town.name),
  );
}
