// Names, balances and transfers of the built-in token.
import { assetId } from '../client/assets.js';
import { accountLink, accountsNamed } from './account-names.js';
import { badge, card, commas, el, link, table } from './elements.js';
import { blockLink, quantity, time } from './formats.js';
import { inRecord } from './labels.js';
import { PAGE_SIZE, liveList } from './paging.js';
import { hasProjection, lookUpAssetsIn, read, session } from './session.js';
import { t } from './texts.js';
import { show, transactionLink } from './values.js';

/** @import { QueryParameters } from '../client/connection.js' */
/** @import { TextKey } from './texts.js' */

/**
 * The events of one type that have an id in one field.
 * @typedef {{event: string, field: string, label: TextKey}} TransferSource
 */

/**
 * An issue has no `from`, and a burn has no `to`.
 * @typedef {object} Transfer
 * @property {string} height
 * @property {string} time
 * @property {string} transaction
 * @property {{asset: string, from?: string, to?: string, amount: string}} value
 */

const LATEST_TRANSFERS = 10;

/**
 * @param {string} name of a table or an event of the contract `token`
 * @param {QueryParameters} parameters
 * @returns {Promise<{rows: any[], next?: string}>}
 */
export function tokenRows(name, parameters) {
  return read(`contracts/token/rows/${name}`, parameters);
}

/**
 * Derives the ids that `SYMBOL@ISSUER` can mean. Afterwards, `session.assets` has those that exist. Never fails.
 * @param {string} typed in any case; the issuer is a name or an id
 * @returns {Promise<string[]>} one for each account with that name
 */
export async function tokensNamed(typed) {
  const [, symbol, issuer] = /^([A-Z][A-Z\d.-]{0,31})@(.+)$/i.exec(typed) ?? [];
  const issuers = symbol ? accountsNamed(issuer) : [];
  const ids = await Promise.all(issuers.map((account) => assetId(account, symbol.toUpperCase())));
  await lookUpAssetsIn(ids.map((asset) => ({ asset })));
  return ids;
}

/**
 * The tokens that the explorer has shown, and the first page of the projection. Never fails.
 * @returns {Promise<Map<string, string>>} each symbol with its issuer, by id
 */
export async function knownTokens() {
  const page = hasProjection() && (await tokenRows('assets', { limit: PAGE_SIZE }).catch(() => null));
  await lookUpAssetsIn(page && page.rows.map(({ key }) => ({ asset: key })));
  return session.assets;
}

/**
 * An amount with the decimals and symbol of its asset. The symbol alone does not identify that asset.
 * @param {string} asset
 * @param {string} units
 */
export function tokenAmount(asset, units) {
  return el('span.amount', quantity(inRecord({ type: 'amount', unit: '{asset}' }, { asset }), units));
}

/** @param {string} asset is shown with its issuer */
export function tokenLink(asset) {
  return show(null, { type: 'hash' }, asset);
}

/**
 * @param {TransferSource[]} sources
 * @param {string} id
 * @returns {Promise<{transfers: Transfer[], used: TransferSource[]}>} the newest first, and the sources that have any
 */
async function latestTransfers(sources, id) {
  /** @type {Transfer[]} */
  const transfers = [];
  const used = [];
  for (const source of sources) {
    const { event, field } = source;
    const { rows } = await tokenRows(event, { where: `value.${field}:eq:${id}`, order: '-', limit: LATEST_TRANSFERS });
    // A transfer to oneself is among those sent.
    transfers.push(...rows.filter(({ value }) => field !== 'to' || value.from !== id));
    if (rows.length > 0) {
      used.push(source);
    }
  }
  transfers.sort((first, second) => Number(second.height) - Number(first.height));
  return { transfers: transfers.slice(0, LATEST_TRANSFERS), used };
}

/**
 * @param {Transfer[]} transfers
 * @param {string} [account] adds the direction as this account sees it, and the token
 */
function transferTable(transfers, account) {
  const headings = [t('common.transaction'), t('common.block'), t('token.from'), t('token.to'), t('token.amount')];
  const rows = transfers.map(({ transaction, height, time: instant, value: { asset, from, to, amount } }) => {
    const direction = from === account ? badge('warn', t('token.out')) : badge('good', t('token.in'));
    return [
      transactionLink(transaction),
      [blockLink(height), el('small', time(instant))],
      from ? accountLink(from) : el('span.soft', t('token.issued')),
      to ? accountLink(to) : el('span.soft', t('token.burned')),
      [account && from !== to && [direction, ' '], tokenAmount(asset, amount)],
      ...(account ? [tokenLink(asset)] : []),
    ];
  });
  return table(t('token.transfers'), account ? [...headings, t('token.title')] : headings, rows);
}

/**
 * The latest transfers, issues and burns, with links to the complete lists that are not empty.
 * @param {TransferSource[]} sources
 * @param {string} id of the asset or the account
 * @param {{isAccount?: boolean}} [options]
 */
export async function transfersCard(sources, id, { isAccount } = {}) {
  /** @param {{transfers: Transfer[], used: TransferSource[]}} latest */
  const render = ({ transfers, used }) => {
    const links = used.map(({ event, field, label }) =>
      link(`contracts/token/${event}?where=value.${field}:eq:${id}`, t(label)),
    );
    return transfers.length === 0
      ? el('p.soft', t('common.nothingYet'))
      : [transferTable(transfers, isAccount ? id : undefined), el('p', `${t('rows.showAll')}: `, commas(links))];
  };
  return card(t('token.transfers'), await liveList(() => latestTransfers(sources, id), render));
}
