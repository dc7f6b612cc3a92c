// Building blocks of pages. Text reaches the document only as text nodes.
import { fromHex, safeText } from './tallystick.js';
import { DUTCH_NAMES, WORDS, language } from './words.js';

/** The connected `client`, the own `key`, the node's `status`, and names for ids of accounts and assets. */
export const session = { names: new Map(), assets: new Map() };

const LOCALE = language === 'nl' ? 'nl-NL' : 'en-GB';
const DATES = new Intl.DateTimeFormat(LOCALE, { dateStyle: 'medium', timeStyle: 'medium' });
const present = (children) => children.flat(Infinity).filter((child) => child != null && child !== false);

/** No text of a page has control characters, or turns the direction of the text after it. */
function withoutControls(child) {
  return typeof child === 'string' ? child.replace(/(?![\n\t])[\p{Cc}\p{Bidi_C}\u2028\u2029]/gu, safeText) : child;
}

/** An element from `name.class`, optional attributes and listeners, and children. */
export function el(selector, ...children) {
  const [name, ...classes] = selector.split('.');
  const element = document.createElement(name);
  element.classList.add(...classes);
  for (const [key, value] of Object.entries(children[0]?.constructor === Object ? children.shift() : {})) {
    if (typeof value === 'function') element[key] = value;
    else if (value != null && value !== false) element.setAttribute(key, value);
  }
  return fill(element, children);
}

export function fill(element, ...children) {
  element.replaceChildren(...present(children).map(withoutControls));
  return element;
}

const template = (text, part) => text.split(/\{([\w.]+)}/).map((piece, i) => (i % 2 ? part(piece) : piece));
export const hasWord = (key) => Object.hasOwn(WORDS, key);

/** A text in the reader's language; with values a list of nodes. */
export function t(key, ...values) {
  const text = WORDS[key][language === 'nl' ? 1 : 0];
  return values.length ? template(text, (i) => values[i]) : text;
}

export const link = (path, ...text) => el('a', { href: `#/${path}` }, text);
export const card = (title, ...body) => el('section', title && el('h2', title), body);
export const note = (tone, ...body) => el(`div.note.${tone}`, body);
export const badge = (tone, word) => el(`span.badge.${tone}`, t(word));
export const lines = (items, empty = 'none') =>
  items.length
    ? el(
        'ul.lines',
        items.map((item) => el('li', item)),
      )
    : el('p.soft', t(empty));
export const facts = (...pairs) =>
  el(
    'dl',
    pairs.filter(([, value]) => value != null).map(([name, value]) => [el('dt', name), el('dd', value)]),
  );
export const commas = (items) => items.map((item, i) => [i > 0 && ', ', item]);
export const number = (value) => BigInt(value).toLocaleString(LOCALE);
export const time = (iso) =>
  iso.includes('T') ? el('time', { datetime: iso }, DATES.format(new Date(iso))) : `${iso} ms`;
export const short = (id) =>
  el('code', { title: id }, id.length > 16 ? `${id.replace('ed25519:', '').slice(0, 8)}…` : id);
export const blockLink = (height) => link(`blocks/${height}`, number(height));

const TIME_UNITS = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1000],
  ['millisecond', 1],
];

/**
 * A length of time in the reader's language, in the largest unit that gives a whole number.
 * @param {string | number} millis a positive whole number of milliseconds
 * @returns {string} such as "90 minutes" or "1 day"
 */
export function duration(millis) {
  const [unit, size] = TIME_UNITS.find(([, length]) => millis % length === 0);
  return (millis / size).toLocaleString(LOCALE, { style: 'unit', unit, unitDisplay: 'long' });
}

export function table(name, heads, rows) {
  const cells = heads.map((head) => el('th', { scope: 'col' }, head));
  return el(
    'div.scroll',
    { tabindex: 0, role: 'group', 'aria-label': name },
    el(
      'table',
      el('thead', el('tr', cells)),
      el(
        'tbody',
        rows.map((row) =>
          el(
            'tr',
            row.map((cell, i) => el('td', { 'data-head': cells[i].textContent }, el('div', cell))),
          ),
        ),
      ),
    ),
  );
}

/** An account by its name; without one by the beginning of its id, or by all of it where a decision depends on it. */
export function account(id, whole) {
  const name = session.names.has(id) ? el('bdi', session.names.get(id)) : whole ? el('code', id) : short(id);
  return link(`accounts/${id}`, id === session.key?.account ? t('you', name) : name);
}

const label = (schema, path) => schema?.labels[language]?.[path] ?? schema?.labels.en?.[path];

/** A record, field or table for people: its label, or else its name in separate words. */
export function title(schema, path) {
  const name = path.split('.').pop();
  const words =
    (language === 'nl' && DUTCH_NAMES.get(name)) || name.replace(/([a-z\d])([A-Z])|_/g, '$1 $2').toLowerCase();
  return (path.includes('.') && label(schema, path)) || words.charAt(0).toUpperCase() + words.slice(1);
}

/** `EUR/100` is `{name: 'EUR', digits: 2}`. */
export function unitOf(type) {
  const [, name = type.unit, zeros = ''] = /^(.+)\/1(0{1,18})$/.exec(type.unit ?? '') ?? [];
  return { name, digits: zeros.length };
}

function quantity(type, value) {
  const { name, digits } = unitOf(type);
  if (value === '9223372036854775807') return t('unlimited');
  if (!name) return type.type === 'amount' ? number(value) : String(value);
  const money = /^[A-Z]{3}$/.test(name) && { style: 'currency', currency: name };
  const text = new Intl.NumberFormat(LOCALE, {
    ...money,
    minimumFractionDigits: digits,
    maximumFractionDigits: digits,
  }).format(`${value}e-${digits}`);
  return money ? text : `${text} ${name}`;
}

/** Looks up the assets that some JSON names, and gives the JSON back. Any account can issue a symbol, so it goes with its issuer. */
export async function withAssets(json) {
  const ids = new Set(Array.from(JSON.stringify(json).matchAll(/"asset":"([0-9a-f]{64})"/g), (found) => found[1]));
  await Promise.all(
    [...ids]
      .filter((id) => !session.assets.has(id) && session.client.contracts.has('token'))
      .map(async (asset) => {
        const known = await session.client.query('token', 'AssetOf', { asset });
        if (known)
          session.assets.set(
            asset,
            `${known.symbol} (${t('issuedBy')} ${session.names.get(known.issuer) ?? `${known.issuer.slice(0, 12)}…`})`,
          );
      }),
  );
  return json;
}

/** A text from the ledger. More than a plain word is marked, so that it cannot pass for the sentence around it. */
function written(text) {
  return el(/^[\w./-]*$/.test(text) ? 'bdi' : 'bdi.written', text.split('\n').map(safeText).join('\n'));
}

/** Any value, by its type; `whole` shortens no id. */
export function show(schema, type, value, whole) {
  if (value === '' && type.name === 'scope' && schema.contract === 'access') return t('everywhere');
  if (value == null || value.length === 0 || typeof value === 'function') return '–'; // as an absent `valueOf` is
  switch (type.type) {
    case 'optional':
      return show(schema, { unit: type.unit, ...type.of }, value, whole);
    case 'named':
      return [type.of.length > 1 && title(schema, value._type), show(schema, { type: value._type }, value, whole)];
    case 'account':
      return account(value, whole);
    case 'instant':
      return time(value);
    case 'boolean':
      return t(value ? 'yes' : 'no');
    case 'text':
      return written(String(value));
    case 'long':
    case 'int':
    case 'amount':
      return quantity(type, value);
    case 'hash':
    case 'key':
    case 'signature':
    case 'bytes': {
      const symbol =
        session.assets.has(value) && link(`contracts/token/assets?where=key:eq:${value}`, session.assets.get(value));
      return whole ? [symbol && [symbol, ' '], el('code', value)] : symbol || short(value);
    }
    case 'list': {
      const items = value.map((item) => show(schema, { unit: type.unit, ...type.of }, item, whole));
      return typeof value[0] === 'object' ? lines(items) : commas(items);
    }
  }
  if (typeof value === 'string') return title(schema, `${type.type}.${value}`);
  if (type.type.startsWith('Attachment<')) return t('beside', el('bdi', value.deposit.terms.kind));
  if (!schema?.types[type.type]) return el('code', JSON.stringify(value));
  return facts(
    ...schema.types[type.type].map((field) => [
      title(schema, `${type.type}.${field.name}`),
      show(schema, field, value[field.name], whole),
    ]),
  );
}

/** All fields of a call, event or reason. */
export const fields = ({ contract, name, value, encoded }) =>
  show(session.client.contracts.get(contract), { type: value ? name : 'bytes' }, value ?? encoded, true);

/** A call, event or reason in the words of its label; without one, its name and simple fields. */
export function sentence({ contract, name, value }, { sender, whole } = {}) {
  const schema = session.client.contracts.get(contract);
  const part = (path) => {
    let [type, inner] = [{ type: name }, value];
    for (const step of path.split('.')) {
      [type, inner] = [schema.types[inner?._type ?? type?.type]?.find((field) => field.name === step), inner?.[step]];
    }
    return type ? show(schema, type, inner, whole) : path === 'sender' && sender ? account(sender, whole) : `{${path}}`;
  };
  if (value && label(schema, name)) return template(label(schema, name), part);
  const simple = Object.keys(schema ? (value ?? {}) : {})
    .filter((field) => typeof value[field] !== 'object')
    .slice(0, 4);
  return [
    title(schema, name || contract),
    simple.map((field) => [`, ${title(schema, `${name}.${field}`).toLowerCase()} `, part(field)]),
    '.',
  ];
}

/** What a transaction did: its labelled events, or else its call. */
export function story(status, { sender, call, events, revert }) {
  const told = events.filter((event) => label(session.client.contracts.get(event.contract), event.name));
  const actor = (event) => (event.contract === call.contract ? sender : session.together); // the calls of a proposal
  return told.length
    ? [told.slice(0, 4).map((event) => [sentence(event, { sender: actor(event) }), ' ']), told.length > 4 && '…']
    : [
        t('asked', account(sender), sentence(call)),
        status !== 'SUCCEEDED' && [' ', badge('bad', status), ' ', revert && sentence(revert)],
      ];
}

export function problem(error) {
  if (error.reason === 'RECOVERY_NOT_ACCEPTED') return recoveryQuestion(error.recovery);
  if (!error.reason) console.error(error);
  const word =
    error.status === 403 && error.reason !== 'PROXY_REJECTED'
      ? 'noRole'
      : hasWord(error.reason)
        ? error.reason
        : 'problem';
  const usual = ['NO_STATEMENT', 'NO_PROJECTION', 'INDETERMINATE', 'noRole', 'CHANGED'].includes(word);
  return note(
    usual ? 'warn' : 'bad',
    error.revert ? sentence(error.revert) : [t(word), !usual && el('small', { lang: 'en' }, error.message)],
    error.id && el('p', link(`transactions/${error.id}`, t('details'))),
  );
}

/** The ids of the recoveries that the user of this browser has accepted. */
export const acceptedRecoveries = () => localStorage.recoveries?.split(' ') ?? [];

/** The key in `localStorage` of a ledger's checkpoint. */
export const checkpointKey = (chainId) => `checkpoint ${chainId}`;

/**
 * What the user of this browser trusts on a ledger. It is read at each use, so a change in one tab holds in all.
 * @param {string} chainId
 * @returns {{checkpoint?: Uint8Array, acceptRecoveries: string[]}} for `client.trust` and verifyProof
 */
export function storedTrust(chainId) {
  return {
    get checkpoint() {
      const stored = localStorage[checkpointKey(chainId)];
      return stored ? fromHex(stored) : undefined;
    },
    get acceptRecoveries() {
      return acceptedRecoveries();
    },
  };
}

/** Names of validators or governors, each in quotation marks. */
export const quotedNames = (names) => commas(names.map((name) => el('q', name)));

/** The sentence that names a recovery, as verifyProof describes it. */
export const recoverySentence = ({ height, signers, validators }) =>
  el('p', t('recoveredBy', number(height), quotedNames(signers), quotedNames(validators)));

/** Asks for the id instead of showing it: a forged proof must not be one click away from being believed. */
function recoveryQuestion(recovery) {
  const box = el('input', { type: 'text', required: true, autocomplete: 'off', spellcheck: false });
  const result = output();
  const accept = action('acceptRecovery', result, async () => {
    if (box.value.trim().toLowerCase() !== recovery.id) return note('bad', t('otherRecovery', el('code', recovery.id)));
    localStorage.recoveries = [...acceptedRecoveries(), recovery.id].join(' ');
    return el('p', t('recoveryAccepted'));
  });
  return note(
    'warn',
    el('strong', t('RECOVERY_NOT_ACCEPTED')),
    recoverySentence(recovery),
    el('p', t('askGovernors')),
    el('label', t('recoveryId'), box),
    accept,
    result,
  );
}

/** A place whose changes screen readers announce. */
export const output = () => el('div', { role: 'status', tabindex: -1 });

/** A button that does its work once at a time, and shows the result or the problem. In a form it needs valid fields. */
export const action = (word, ...rest) => actionButton(t(word), ...rest);

/** The same with any text, and with another way to show a problem. */
export function actionButton(text, result, work, primary = true, explain = problem) {
  const button = el(primary ? 'button.primary' : 'button', text);
  button.onclick = async (event) => {
    event.preventDefault();
    if (button.ariaDisabled || event.detail > 1 || button.form?.reportValidity() === false) return;
    button.ariaDisabled = true;
    fill(result, el('p.soft', t('working')));
    fill(result, await work().catch(explain));
    result.scrollIntoView({ block: 'nearest' });
    button.ariaDisabled = null;
  };
  return button;
}

export function download(name, content) {
  const href = URL.createObjectURL(new Blob([content]));
  el('a', { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

/** A region that refresh() draws again, except while the reader has the keyboard's focus or a selection in it. */
export async function live(render) {
  const region = el('div.live', await render().catch(problem));
  region.refresh = async () => {
    const fresh = el('div.live', await render());
    region
      .querySelectorAll('details')
      .forEach((one, i) => fresh.querySelectorAll('details')[i]?.toggleAttribute('open', one.open));
    const inUse =
      region.querySelector(':focus-visible, :active') ||
      (!getSelection().isCollapsed && region.contains(getSelection().anchorNode));
    if (!inUse && !region.isEqualNode(fresh)) fill(region, [...fresh.childNodes]);
  };
  return region;
}

export const refresh = () =>
  Promise.allSettled(Array.from(document.querySelectorAll('.live'), (region) => region.refresh()));
