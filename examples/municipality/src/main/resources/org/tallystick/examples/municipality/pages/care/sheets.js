// The office's printouts. A letter's code exists only in this browser and on paper; the server receives its account.
/** @import { Child } from '../../parts.js' */
/** @import { Language } from '../kit/language.js' */
/** @import { OfficeCase, VisitView } from './types.js' */
import { qrPicture } from '../common/qr-picture.js';
import { town } from '../common/town.js';
import {
  codeBox,
  el,
  formatsIn,
  keyOfCode,
  letter,
  newCode,
  note,
  pathTo,
  selectField,
  showForPrinting,
} from '../kit/kit.js';
import { formatHours, formatVisit, today } from './hours.js';
import { t } from './texts.js';

const LETTER_KIND = 'K';

/** @returns {HTMLElement} */
export function languageField() {
  return selectField(t('form.language'), 'language', { nl: 'Nederlands', en: 'English' });
}

/** @type {(typed: string) => Language} */
const languageOf = (typed) => (typed === 'en' ? 'en' : 'nl');

/**
 * @param {OfficeCase} care
 * @param {Language} language
 * @param {string} subject
 * @param {Child} body
 */
function sheet({ name, address }, language, subject, body) {
  const say = t.in(language);
  const heading = {
    sender: [town.name, town.address],
    recipient: [name, `${address.street} ${address.number}`, `${address.postcode}  ${address.place}`],
    references: [[say('letter.date'), formatsIn(language).formatDay(today())]],
    subject,
    language,
  };
  const help = town.help && el('p', say('letter.help', { help: town.help }));
  return letter(
    heading,
    el('p', say('letter.greeting', { name })),
    body,
    help,
    el('p', say('letter.closing', { sender: town.name })),
  );
}

/**
 * @param {VisitView[]} visits
 * @param {Language} language
 */
function visitList(visits, language) {
  const say = t.in(language);
  const items = visits.map(({ line, carer }) => {
    const hours = line.quarters > 0 ? formatHours(line.quarters, language) : say('visit.none');
    return el('li', `${formatVisit(line, language)}: ${say('visit.by', { hours, carer })}`);
  });
  return el('ul', items);
}

/**
 * Generates a code, registers its account, and shows the letter.
 * @param {string} chosen the language
 * @param {(account: string) => Promise<OfficeCase>} file
 * @returns {Promise<void>}
 */
export async function printLetter(chosen, file) {
  const code = newCode(LETTER_KIND);
  const care = await file((await keyOfCode(code)).account);
  const language = languageOf(chosen);
  const say = t.in(language);
  const address = `${town.publicUrl}#/mother`;
  history.replaceState(null, '', `#/${pathTo('care/case', { id: care.id })}`); // where Back leads
  showForPrinting(
    el('div.screen', note('warn', t('letter.printNow'))),
    sheet(care, language, say('letter.subject'), [
      el('p', say('letter.intro', { hours: formatHours(care.hours.indicated, language) })),
      codeBox(say('letter.scan', { address }), code, qrPicture(`${address}?code=${code}`)),
      el('p', say('letter.once')),
      el('p', say('letter.noPhone')),
    ]),
  );
}

/**
 * Shows the reminder that pending visits will count even if the mother does not respond.
 * @param {OfficeCase} care
 * @param {string} chosen the language
 */
export function printReminder(care, chosen) {
  const language = languageOf(chosen);
  const say = t.in(language);
  const named = care.visits.filter(({ silentFrom }) => silentFrom);
  const at = Math.min(...named.map(({ silentFrom = '' }) => Date.parse(silentFrom)));
  showForPrinting(
    sheet(care, language, say('reminder.subject'), [
      el('p', say('reminder.intro')),
      visitList(named, language),
      el('p', say('reminder.term', { at, address: `${town.publicUrl}#/mother` })),
    ]),
  );
}

/**
 * Shows the slip that a mother signs for a case that is settled on paper.
 * @param {OfficeCase} care
 */
export function printSlip(care) {
  const say = t.in('nl');
  const { insurer, insured, billing } = care.office;
  const hours = formatHours(care.hours.accepted, 'nl');
  const visits = care.visits.filter(({ counts, line }) => counts && line.quarters > 0);
  showForPrinting(
    sheet(care, 'nl', say('slip.subject'), [
      el('p', say('slip.intro', { insurer: insurer.name, insured })),
      visitList(visits, 'nl'),
      el('p', say('slip.total', { hours, billed: formatHours(billing.quarters, 'nl') })),
      el('p.care-signature', say('slip.sign')),
    ]),
  );
}
