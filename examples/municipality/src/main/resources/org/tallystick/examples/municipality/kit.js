// What the pages of all roles share.
import { Key, LedgerError, connect, signStatement } from '../tallystick.js';
import { actionButton, card, el, fill, lines, note, output, sentence, session, storedTrust } from '../parts.js';
import { ADVICE, EXPENSES, REASONS, say } from './texts.js';

/** `chainId`, what the operation `about` answers, and `redraw(message)`. */
export const town = {};
export const LOCALE = say('en-GB', 'nl-NL');
export const PASS_LIFETIME = 3 * 86_400_000; // a till without connection has this long to send a sale

export const ask = (operation, fields) => session.client.app(operation, fields);
export const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
export const isAway = (error) => error.reason === 'UNREACHABLE' || error.status >= 500;
export const stored = (name) => `${town.chainId} ${name}`;

export function need(value, reason) {
  if (!value) throw new LedgerError(reason, reason);
  return value;
}

/** As ask(), for a customer who waits. */
export const askQuickly = (...request) =>
  Promise.race([ask(...request), pause(4_000).then(() => need(false, 'UNREACHABLE'))]);

/** As ask(); without connection it gives the last answer. */
export async function remembered(operation) {
  const name = stored(`${session.client.account} ${operation}`);
  try {
    localStorage[name] = JSON.stringify(await (localStorage[name] ? askQuickly : ask)(operation));
  } catch (error) {
    if (!isAway(error) || !localStorage[name]) throw error;
  }
  return JSON.parse(localStorage[name]);
}

/** The key that this browser has under a name; made when it is first needed. */
export const ownKey = (name, make = () => Key.generate()) =>
  navigator.locks.request('keys', async () => {
    if (!(await Key.load(stored(name)))) await (await make()).save(stored(name));
    return Key.load(stored(name));
  });

export async function useKey(key) {
  session.client = await connect('..', { chainId: town.chainId, key });
  session.client.trust = storedTrust(town.chainId);
}

/** Signs in a member of staff with a ticket of the made-up identity service. */
export async function signIn(ticket) {
  await useKey(await ownKey('staff'));
  if (ticket) await ask('signIn', { ticket });
}

export const schema = () => session.client.contracts.get('entitlement');
export const signPass = (key, pass, signer) =>
  signStatement(
    town.chainId,
    schema(),
    'Pass',
    { validUntil: new Date(Date.now() + PASS_LIFETIME).toISOString(), ...pass },
    [key],
    signer,
  );

// Printed codes, as PrintedCodes.java has them

export const newCode = (kind) =>
  kind +
  Array.from(crypto.getRandomValues(new Uint8Array(19)), (byte) => '0123456789ABCDEFGHJKMNPQRSTVWXYZ'[byte & 31]).join(
    '',
  );
export const tidyCode = (typed) => typed.toUpperCase().replace(/[\s-]/g, '').replaceAll('O', '0').replace(/[IL]/g, '1');
export const showCode = (code) => el('p.code', code.match(/.{1,4}/g).join(' '));
export const codeKey = async (code, scheme = '') =>
  Key.fromSeed(
    new Uint8Array(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(`printed code ${code} ${scheme}`))),
  );

export const toBase64 = (bytes) =>
  btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join(''));
export const fromBase64 = (text) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
export const contentOf = async (file) => need(file.size < 3_100_000, 'TOO_LARGE') && toBase64(await file.arrayBuffer());

export async function qr(text) {
  const { size, path } = await ask('drawQr', { text });
  const [picture, modules] = ['svg', 'path'].map((name) =>
    document.createElementNS('http://www.w3.org/2000/svg', name),
  );
  const attributes = {
    class: 'qr',
    viewBox: `0 0 ${size} ${size}`,
    role: 'img',
    'aria-label': say('QR code', 'QR-code'),
    'shape-rendering': 'crispEdges',
  };
  Object.entries(attributes).forEach((pair) => picture.setAttribute(...pair));
  modules.setAttribute('d', path);
  return fill(picture, modules);
}

// Amounts and dates

const dates = (locale, options) => {
  const format = new Intl.DateTimeFormat(locale, { timeZone: 'Europe/Amsterdam', ...options });
  return (time = Date.now()) => format.format(new Date(time));
};
export const day = dates(LOCALE, { dateStyle: 'long' });
export const moment = dates(LOCALE, { dateStyle: 'medium', timeStyle: 'short' });
export const month = dates(LOCALE, { month: 'long', year: 'numeric' });
export const isoDay = dates('sv-SE');
export const lastDay = ({ terms }) => day(Date.parse(terms.until) - 1);
export const schemeOf = ({ name }) => town.schemes.find((one) => one.scheme.name === name);
export const titleOf = (scheme) => schemeOf(scheme).offer.title;
export const counted = ({ offer }) => offer.form === 'USES';
export const atTill = ({ offer }) => offer.trades.length > 0;
export const euro = (cents) => (cents / 100).toLocaleString(LOCALE, { style: 'currency', currency: 'EUR' });
export const units = (of, count) =>
  counted(of) ? say(`${count} ${count === 1 ? 'visit' : 'visits'}`, `${count} keer`) : euro(count);
export const toCents = (typed) => Math.round(100 * typed.replace(',', '.'));
export const toUnits = (of, typed) => (counted(of) ? Number(typed) : toCents(typed));
export const sum = (items, part) => items.reduce((all, one) => all + part(one), 0);
export const joined = (items) => new Intl.ListFormat(LOCALE).format(items);

// Parts

export const go = (path, text, primary) => el(primary ? 'a.go.primary' : 'a.go', { href: `#/${path}` }, text);
export const tag = (tone, text) => el(`span.badge.${tone}`, text);
export const row = (...items) => el('div.row', items);
export const between = (left, right) => el('div.between', el('div', left), right);
export const fold = (title, ...body) => el('details', el('summary', title), body);
export const input = (label, name, attributes) =>
  el('label', label, el('input', { name, required: true, autocomplete: 'off', ...attributes }));
export const tick = (label, name, attributes) =>
  el('label', el('input', { type: 'checkbox', name, ...attributes }), label);
export const area = (label, name, text, maxlength = 1_000) =>
  el('label', label, el('textarea', { name, rows: 3, required: true, maxlength }, text));
export const choice = (label, name, options) =>
  el(
    'label',
    label,
    el(
      'select',
      { name },
      Object.entries(options).map(([value, text]) => el('option', { value }, text)),
    ),
  );
export const MONEY = {
  inputmode: 'decimal',
  pattern: '\\d{1,8}([.,]\\d{1,2})?',
  title: say('For example 12.50', 'Bijvoorbeeld 12,50'),
};
export const amountInput = (
  of,
  name,
  value,
  label = counted(of) ? say('Number of visits', 'Aantal keer') : say('Amount in euros', 'Bedrag in euro’s'),
) =>
  input(
    label,
    name,
    counted(of)
      ? { type: 'number', min: 0, value }
      : { ...MONEY, value: value && (value / 100).toFixed(2).replace('.', say('.', ',')) },
  );

export function explain(error) {
  if (!error.reason) console.error(error);
  return note(
    'bad',
    REASONS[error.reason] ??
      (error.revert
        ? sentence(error.revert)
        : [
            say('This did not work. Please call us.', 'Dit is niet gelukt. Bel ons.'),
            el('small', { lang: 'en' }, error.message),
          ]),
  );
}

export const button = (text, result, work, primary = false) => actionButton(text, result, work, primary, explain);

/** A form with a button for each `[text, work]`. The work gets the values by name, and what it gives is shown. */
export function form(fields, ...actions) {
  const result = output();
  const element = el(
    'form',
    fields,
    row(
      actions.map(([text, work], i) =>
        button(text, result, async () => work(Object.fromEntries(new FormData(element))), i === 0),
      ),
    ),
  );
  return el('div', element, result);
}

/** Plain buttons, as those of a form. */
export function buttons(...actions) {
  const result = output();
  return [row(actions.filter(Boolean).map(([text, work]) => button(text, result, async () => work()))), result];
}

/** Makes a change, and draws the page again with a message. */
export const change = (operation, fields, message = say('Saved.', 'Opgeslagen.')) =>
  ask(operation, fields).then(() => town.redraw(message));

/** Replaces the content of a region, and takes the keyboard there. */
export function step(region, ...content) {
  fill(region, content).tabIndex = -1;
  (region.querySelector('[autofocus]') ?? region).focus();
}

export function claimLine({ claim, child, amount, booking }) {
  const state = {
    CLAIMED: ['warn', say('We are looking at it', 'Wij kijken ernaar')],
    PAID: ['good', say('Approved', 'Goedgekeurd')],
    CANCELLED: ['bad', say('Declined', 'Afgewezen')],
  };
  return [
    between([EXPENSES[claim.expense], el('small', `${child}, ${day(claim.date)}`)], el('b', euro(amount))),
    tag(...state[booking]),
    booking !== 'CLAIMED' &&
      el(
        'p',
        claim.ruling
          ? [say('An officer decided: ', 'Een medewerker besloot: '), claim.ruling.reason]
          : ADVICE[claim.advice],
      ),
  ];
}

export async function helpCard() {
  const { questions } = await ask('myRequests');
  return card(
    say('Ask a person', 'Vraag het een medewerker'),
    el('p', say(`Call or visit us: ${town.help}. Or write here.`, `Bel of kom langs: ${town.help}. Of schrijf hier.`)),
    form(area(say('Your question', 'Uw vraag'), 'text'), [
      say('Send', 'Verstuur'),
      (values) =>
        change(
          'askQuestion',
          values,
          say('Sent. Our answer will be on this page.', 'Verstuurd. Ons antwoord komt op deze pagina.'),
        ),
    ]),
    questions.length > 0 &&
      lines(
        questions
          .reverse()
          .map(({ question }) => [
            question.text,
            question.answer ? note('good', question.answer) : el('small', say('No answer yet', 'Nog geen antwoord')),
          ]),
      ),
  );
}
