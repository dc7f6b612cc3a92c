// A resident's voting letter.
/** @import { Language } from '../kit/language.js' */
/** @import { Letter, Terms } from './types.js' */
import { sturdyPicture } from '../common/qr-picture.js';
import { town } from '../common/town.js';
import { el, formatsIn, letter, session } from '../kit/kit.js';
import { letterAddress } from '../vote/letter-address.js';
import { t } from './texts.js';

const ADVICE = /** @type {const} */ (['keep', 'once', 'check', 'limits']);

/**
 * @param {Terms} terms
 * @param {Letter} addressed
 * @param {Language} language
 * @returns {HTMLElement}
 */
export function pollSheet({ poll, name, opens, closes }, { voter, code }, language) {
  const say = t.in(language);
  const { formatMoment } = formatsIn(language);
  const gateway = town.publicUrl.replace(/app\/$/, '');
  const { chainId, trust } = session.client;
  const heading = {
    sender: [town.name, town.address],
    recipient: [voter.name, ...voter.address.split(/, (?=[^,]*$)/)],
    references: [
      [say('outline.opens'), formatMoment(opens)],
      [say('outline.closes'), formatMoment(closes)],
    ],
    subject: say('sheet.subject', { name }),
    language,
  };
  const box = el(
    'div.code-box.poll-code',
    sturdyPicture(letterAddress(gateway, { code, poll, chainId, recoveries: trust.acceptRecoveries })),
    el(
      'div',
      el('p', el('b', say('sheet.scan'))),
      el('p', say('sheet.type', { address: `${town.publicUrl}vote.html` })),
      el('p.code', { translate: 'no' }, code),
    ),
  );
  return letter(
    heading,
    el('p', say('sheet.greeting', { name: voter.name })),
    el('p', say('sheet.intro', { town: town.name })),
    box,
    el(
      'ul',
      ADVICE.map((key) => el('li', say(`advice.${key}`))),
    ),
    town.help && el('p', say('sheet.help', { help: town.help })),
  );
}
