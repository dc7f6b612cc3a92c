// The account screen: keys, roles, balances, and the events that can reference the account.
import { accountName, lookUpNames } from '../account-names.js';
import { live, problem } from '../actions.js';
import { columnsOf } from '../columns.js';
import { card, commas, el, facts, lines, link } from '../elements.js';
import { inRecord, provenAssets, title } from '../labels.js';
import { isGovernor, isLimitedReader, read, session, shownSchema } from '../session.js';
import { phrase, t } from '../texts.js';
import { show } from '../values.js';

/** @import { Schema } from '../../../tallystick.js' */
/** @import { Child } from '../elements.js' */
/** @import { AddressParameters, Screen } from '../router.js' */

/** @param {string} id */
async function identityCard(id) {
  /** @type {{keys?: {keys: string[], threshold: number}, organisation?: string}} */
  const { keys: record, organisation } = await read(`accounts/${id}`);
  const contract = session.contractAccounts.get(id);
  const withoutRecord = t(contract ? 'account.noKeys' : 'account.firstKey');
  const identity = facts(
    [t('common.id'), el('code', id)],
    [t('common.contract'), contract && link(`contracts/${contract}`, contract)],
    [t('account.knownAs'), session.names.has(id) ? null : accountName(id)],
    [t('common.organisation'), organisation || null],
    [t('account.governor'), isGovernor(id) ? t('common.yes') : null],
    [t('account.keys'), record ? lines(record.keys.map((key) => el('code', key))) : withoutRecord],
    [t('account.threshold'), record?.threshold],
  );
  return card(null, identity);
}

/** @param {Parameters<typeof problem>[0]} error */
function problemIfLimited(error) {
  return isLimitedReader() ? card(null, problem(error)) : Promise.reject(error);
}

/** @param {{key: {role: string, scope: string}, value: {upTo: string, until: string}}} row */
function roleLine({ key, value }) {
  return phrase('account.role', {
    role: el('strong', key.role),
    scope: key.scope || t('common.everywhere'),
    limit: show(null, { type: 'amount' }, value.upTo),
    end: show(null, { type: 'instant' }, value.until),
  });
}

/** @param {{key: {asset: string}, value: string}} row */
function balanceLine({ key, value }) {
  const amount = show(null, inRecord({ type: 'amount', unit: '{asset}' }, key), value);
  const symbol = provenAssets.get(key.asset)?.symbol;
  const issuer = symbol && session.assets.get(key.asset)?.slice(symbol.length); // the amount has the symbol
  return issuer
    ? link(`contracts/token/assets?where=key:eq:${key.asset}`, amount, issuer)
    : [amount, ' · ', show(null, { type: 'hash' }, key.asset)];
}

/**
 * An account's rows in a built-in contract's table; nothing if the ledger does not have that contract.
 * @param {string} id
 * @param {{heading: string, contract: string, table: string, line: (row: any) => Child}} source
 */
async function rowsCard(id, { heading, contract, table, line }) {
  if (!shownSchema(contract)) {
    return null;
  }
  const rowLines = async () => {
    const { rows } = await read(`contracts/${contract}/rows/${table}`, { where: `key.account:eq:${id}` });
    return lines(rows.map(line));
  };
  return card(heading, await live(rowLines));
}

/**
 * A link for each field of a contract's events that holds an account.
 * @param {Schema} schema
 * @param {string} id
 */
function eventLinks(schema, id) {
  return schema.events.flatMap((event) => {
    const columns = columnsOf(schema, event).filter((column) => column.type.type === 'account');
    return columns.map((column) => {
      const path = `contracts/${schema.contract}/${event}?where=${column.path}:eq:${id}`;
      return link(path, title(schema, event), columns.length > 1 && ` (${column.name.toLowerCase()})`);
    });
  });
}

/** @param {string} id */
function eventsCard(id) {
  const linksByContract = [...session.client.contracts.values()].map((schema) => {
    const links = eventLinks(schema, id);
    return [schema.contract, links.length > 0 ? commas(links) : null];
  });
  return card(t('account.findIn'), facts(...linksByContract));
}

/**
 * @param {AddressParameters} _parameters
 * @param {string} id
 * @returns {Promise<Screen>}
 */
export async function accountScreen(_parameters, id) {
  await lookUpNames([id]);
  const content = [
    await identityCard(id).catch(problemIfLimited),
    await rowsCard(id, { heading: t('account.roles'), contract: 'access', table: 'holders', line: roleLine }),
    await rowsCard(id, { heading: t('account.balances'), contract: 'token', table: 'balances', line: balanceLine }),
    eventsCard(id),
  ];
  return { title: session.names.get(id) ?? t('common.account'), content };
}
