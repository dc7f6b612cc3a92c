// Resolves display names for accounts. Only governors, system accounts and those in the node's address book are shown without
// their id. Any other name is chosen by a single party, so the id follows it in a style that a name cannot imitate.
import { accountOf, safeText } from '../../tallystick.js';
import { el, fill, link, short } from './elements.js';
import { canBrowse, givenNames, hasProjection, isLimitedReader, ledgerTime, session, shownSchema } from './session.js';
import { phrase } from './texts.js';

/** @import { Child } from './elements.js' */

/** @typedef {{key: {role: string}, value: {until?: string}}} RoleRow */

const MAX_LOOKUPS_AT_ONCE = 12;
const MAX_REMEMBERED = 2_000;
const MAX_NAME_LENGTH = 80;
const REMEMBER_MILLIS = 60_000;
const ID_LENGTH = 8;

/** @type {Map<string, {name: string | undefined, until: number}>} by the id of an account, the oldest first */
const known = new Map();

let isLookingUp = false;
let hasApplicationNames = true;

/**
 * @param {string} id
 * @returns {string | undefined} what has been found out so far
 */
export function accountName(id) {
  return session.names.get(id) ?? known.get(id)?.name;
}

/**
 * @param {string} typed an id, a name that is shown without an id, or `contract:NAME`, in any case
 * @returns {string[]} the ids of the accounts that it can mean
 */
export function accountsNamed(typed) {
  const text = typed.toLowerCase();
  const names = [
    ...session.names,
    ...givenNames().map(({ account, name }) => [account, name]),
    ...Array.from(session.contractAccounts, ([account, contract]) => [account, `contract:${contract}`]),
  ];
  const named = names.filter(([, name]) => name.toLowerCase() === text).map(([id]) => id);
  return /^[0-9a-f]{64}$/.test(text) ? [text] : [...new Set(named)];
}

/**
 * @param {string} id
 * @param {boolean} whole
 * @returns {Child}
 */
function nameAndId(id, whole) {
  const name = accountName(id);
  /** @type {Child} */
  let shown = whole ? el('code', id) : short(id);
  if (session.names.has(id)) {
    shown = el('bdi', name);
  } else if (name) {
    shown = [el('bdi', name), ' ', el('code.account-id', whole ? id : id.slice(0, ID_LENGTH))];
  }
  return id === session.key?.account ? phrase('value.ownAccount', { name: shown }) : shown;
}

/**
 * Links to an account, showing its name if it has one and its id otherwise.
 * @param {string} id
 * @param {{whole?: boolean}} [options] `whole` shortens no id
 */
export function accountLink(id, { whole = false } = {}) {
  const anchor = link(`accounts/${id}`, nameAndId(id, whole));
  anchor.title = id;
  anchor.dataset.account = id;
  anchor.toggleAttribute('data-whole', whole);
  return anchor;
}

/**
 * An account's most descriptive role: one that is active and grants more than read access.
 * @param {RoleRow[]} rows
 * @param {string} now
 * @returns {string | undefined}
 */
export function mainRole(rows, now) {
  const active = rows.filter(({ value: { until } }) => !until || !(Date.parse(until) <= Date.parse(now)));
  const roles = active.map(({ key }) => key.role);
  return roles.find((role) => role !== 'reader') ?? roles[0];
}

/**
 * @param {string} contract
 * @param {string} table with a key that has an account
 * @param {string} id
 * @returns {Promise<any[]>} none without that contract, the lists or the right to read them
 */
async function rowsOf(contract, table, id) {
  if (!shownSchema(contract) || !hasProjection()) {
    return [];
  }
  const path = `/v1/contracts/${contract}/rows/${table}`;
  return (await session.client.get(path, { where: `key.account:eq:${id}` })).rows;
}

/** @returns {Promise<Map<string, string>>} the organisation of each node, by the node's account */
async function nodeAccounts() {
  /** @type {{organisations?: {name: string, nodes: {key: string}[]}[]} | undefined} */
  const directory = canBrowse('members') && (await session.client.query('members', 'AllMembers'));
  const accounts = new Map();
  for (const { name, nodes } of directory?.organisations ?? []) {
    for (const { key } of nodes) {
      accounts.set(await accountOf(key), name);
    }
  }
  return accounts;
}

/** @type {{accounts: Map<string, string>, until: number}} */
let nodes = { accounts: new Map(), until: 0 };

/**
 * @param {string[]} accounts
 * @returns {Promise<Map<string, string>>} the names that the application shows to this reader
 */
async function namesOfApplication(accounts) {
  if (!session.status.hasApplication || !hasApplicationNames || !session.key) {
    return new Map();
  }
  try {
    /** @type {{account: string, name: string}[]} */
    const named = await session.client.app('AccountNames', { accounts });
    return new Map(named.map(({ account, name }) => [account, name]));
  } catch (error) {
    const { status = 0 } = /** @type {{status?: number}} */ (error);
    hasApplicationNames = ![400, 403, 404, 422].includes(status);
    return new Map();
  }
}

/**
 * Prefers names that cannot be chosen: nodes and offices are derived from the id.
 * @param {string} id
 * @param {string | undefined} ofApplication
 * @returns {Promise<Child[] | undefined>}
 */
async function findName(id, ofApplication) {
  if (nodes.accounts.has(id)) {
    return phrase('accountName.node', { organisation: nodes.accounts.get(id) });
  }
  const office = canBrowse('approvals') && (await session.client.query('approvals', 'OfficeOf', { account: id }));
  if (office) {
    return phrase('accountName.office', { office: [office.role, office.scope].filter(Boolean).join(', ') });
  }
  if (ofApplication || isLimitedReader()) {
    return ofApplication ? [ofApplication] : undefined;
  }
  const { organisation } = await session.client.get(`/v1/accounts/${id}`);
  const [enrolment] = organisation ? [] : await rowsOf('approvals', 'enrolments', id);
  if (enrolment) {
    const person = enrolment.value.person.slice(0, ID_LENGTH);
    return phrase('accountName.staff', { person, scope: enrolment.key.scope });
  }
  const role = mainRole(await rowsOf('access', 'holders', id), ledgerTime());
  if (organisation) {
    return role ? [organisation, ': ', role] : phrase('accountName.member', { organisation });
  }
  return role && role !== 'reader' ? phrase('accountName.holder', { role }) : undefined;
}

/**
 * Resolves a limited number of names that are not cached. Never fails.
 * @param {string[]} ids
 */
export async function lookUpNames(ids) {
  const isDue = (/** @type {string} */ id) => !session.names.has(id) && (known.get(id)?.until ?? 0) < performance.now();
  const due = [...new Set(ids)].filter(isDue).slice(0, MAX_LOOKUPS_AT_ONCE);
  if (due.length === 0) {
    return;
  }
  const until = performance.now() + REMEMBER_MILLIS;
  if (nodes.until < performance.now()) {
    nodes = { accounts: await nodeAccounts().catch(() => nodes.accounts), until };
  }
  const ofApplication = await namesOfApplication(due);
  for (const id of due) {
    const pieces = await findName(id, ofApplication.get(id)).catch(() => undefined);
    known.delete(id);
    known.set(id, { name: pieces && safeText(pieces.join('').slice(0, MAX_NAME_LENGTH)), until });
  }
  [...known.keys()].slice(0, -MAX_REMEMBERED).forEach((id) => known.delete(id));
}

/** Looks up the accounts shown on screen and fills in their names. */
export async function nameAccountsOnScreen() {
  if (isLookingUp || !session.status) {
    return;
  }
  const anchors = () => /** @type {HTMLElement[]} */ ([...document.querySelectorAll('a[data-account]')]);
  isLookingUp = true;
  await lookUpNames(anchors().map(({ dataset }) => dataset.account ?? ''));
  isLookingUp = false;
  for (const anchor of anchors()) {
    const fresh = accountLink(anchor.dataset.account ?? '', { whole: 'whole' in anchor.dataset });
    if (fresh.textContent !== anchor.textContent) {
      fill(anchor, [...fresh.childNodes]);
    }
  }
}

/** Clears the cache, because another key may see other names. */
export function forgetNames() {
  known.clear();
  nodes.until = 0;
  hasApplicationNames = true;
}
