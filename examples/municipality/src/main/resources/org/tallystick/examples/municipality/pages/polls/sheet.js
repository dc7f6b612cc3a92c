// A resident's voting letter, as the print service prints it.
/** @import { PostalLetter } from '../kit/paper.js' */
import { sturdyPicture } from '../common/qr-picture.js';
import { town } from '../common/town.js';
import { defineLetterTemplate, el, formatsIn, letter } from '../kit/kit.js';
import { letterAddress } from '../vote/letter-address.js';
import { t } from './texts.js';

const ADVICE = /** @type {const} */ (['keep', 'once', 'check', 'limits']);

/**
 * @param {Required<PostalLetter>} postal with the values of `VotingLetter.java`
 * @returns {HTMLElement}
 */
function pollSheet({ recipient, language, values, codes: [code] }) {
  const { poll, name, opens, closes, chainId, recoveries, isReplacement } = values;
  const say = t.in(language);
  const { formatMoment } = formatsIn(language);
  const gateway = town.publicUrl.replace(/app\/$/, '');
  const heading = {
    sender: [town.name, town.address],
    recipient,
    references: [
      [say('outline.opens'), formatMoment(opens)],
      [say('outline.closes'), formatMoment(closes)],
    ],
    subject: say('sheet.subject', { name }),
    language,
  };
  const box = el(
    'div.code-box.poll-code',
    sturdyPicture(letterAddress(gateway, { code, poll, chainId, recoveries })),
    el(
      'div',
      el('p', el('b', say('sheet.scan'))),
      el('p', say('sheet.type', { address: `${town.publicUrl}vote.html` })),
      el('p.code', { translate: 'no' }, code),
    ),
  );
  return letter(
    heading,
    el('p', say('sheet.greeting', { name: recipient[0] })),
    el('p', isReplacement ? say('sheet.replacement') : say('sheet.intro', { town: town.name })),
    box,
    el(
      'ul',
      ADVICE.map((key) => el('li', say(`advice.${key}`))),
    ),
    town.help && el('p', say('sheet.help', { help: town.help })),
  );
}

defineLetterTemplate('poll', pollSheet);
