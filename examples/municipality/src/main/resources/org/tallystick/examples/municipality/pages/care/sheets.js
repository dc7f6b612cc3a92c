// The layouts of the letters that the print service posts, and the slip that the office prints.
/** @import { Child } from '../../parts.js' */
/** @import { Language } from '../kit/language.js' */
/** @import { OfficeCase } from './types.js' */
import { qrPicture } from '../common/qr-picture.js';
import { town } from '../common/town.js';
import { codeBox, defineLetterTemplate, el, formatsIn, letter, showForPrinting } from '../kit/kit.js';
import { formatHours, formatVisit, today } from './hours.js';
import { t } from './texts.js';

/** @typedef {{start: string, quarters: number, carer: string}} PrintedVisit */

/**
 * @param {string[]} recipient the name, then the address
 * @param {Language} language
 * @param {string} subject
 * @param {Child} body
 */
function sheet(recipient, language, subject, body) {
  const say = t.in(language);
  const heading = {
    sender: [town.name, town.address],
    recipient,
    references: [[say('letter.date'), formatsIn(language).formatDay(today())]],
    subject,
    language,
  };
  const help = town.help && el('p', say('letter.help', { help: town.help }));
  return letter(
    heading,
    el('p', say('letter.greeting', { name: recipient[0] })),
    body,
    help,
    el('p', say('letter.closing', { sender: town.name })),
  );
}

/**
 * @param {PrintedVisit[]} visits
 * @param {Language} language
 */
function visitList(visits, language) {
  const say = t.in(language);
  const items = visits.map(({ carer, ...line }) => {
    const hours = line.quarters > 0 ? formatHours(line.quarters, language) : say('visit.none');
    return el('li', `${formatVisit(line, language)}: ${say('visit.by', { hours, carer })}`);
  });
  return el('ul', items);
}

defineLetterTemplate('care-letter', ({ recipient, language, values, codes: [code] }) => {
  const say = t.in(language);
  const address = `${town.publicUrl}#/mother`;
  return sheet(recipient, language, say('letter.subject'), [
    el('p', say('letter.intro', { hours: formatHours(values.quarters, language) })),
    codeBox(say('letter.scan', { address }), code, qrPicture(`${address}?code=${code}`)),
    el('p', say('letter.once')),
    el('p', say('letter.noPhone')),
  ]);
});

defineLetterTemplate('care-reminder', ({ recipient, language, values }) => {
  const say = t.in(language);
  return sheet(recipient, language, say('reminder.subject'), [
    el('p', say('reminder.intro')),
    visitList(values.visits, language),
    el('p', say('reminder.term', { at: values.until, address: `${town.publicUrl}#/mother` })),
  ]);
});

/**
 * Shows the slip that a mother signs for a case that is settled on paper.
 * @param {OfficeCase} care
 */
export function printSlip(care) {
  const say = t.in('nl');
  const { insurer, insured, billing } = care.office;
  const hours = formatHours(care.hours.accepted, 'nl');
  const visits = care.visits
    .filter(({ counts, line }) => counts && line.quarters > 0)
    .map(({ line, carer }) => ({ ...line, carer }));
  const { street, number, postcode, place } = care.address;
  showForPrinting(
    sheet([care.name, `${street} ${number}`, `${postcode}  ${place}`], 'nl', say('slip.subject'), [
      el('p', say('slip.intro', { insurer: insurer.name, insured })),
      visitList(visits, 'nl'),
      el('p', say('slip.total', { hours, billed: formatHours(billing.quarters, 'nl') })),
      el('p.care-signature', say('slip.sign')),
    ]),
  );
}
