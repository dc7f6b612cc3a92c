// All shops, for officers and the auditor.
/** @import { Child } from '../../parts.js' */
/** @import { Address, Trade } from '../common/town.js' */
/** @import { Standing } from './details.js' */
import { town } from '../common/town.js';
import { addressText, tradeName } from '../common/words.js';
import {
  buttons,
  card,
  codeBlock,
  confirmation,
  disclosure,
  el,
  form,
  inputField,
  link,
  linkButton,
  pathInRole,
  read,
  redraw,
  saveAndRedraw,
  table,
  write,
} from '../kit/kit.js';
import { standingBadge } from './details.js';
import { t } from './texts.js';

/** @typedef {{account: string, name: string, address: Address, trade: Trade, standing: Standing}} ListedShop */

/** The limit of `TurnDownShops`. */
const MAX_TURNED_DOWN = 100;

/**
 * @param {Record<string, string>} parameters
 * @returns {Promise<Child>}
 */
export async function drawShops({ search = '', after }) {
  /** @type {[ListedShop[], {shops: ListedShop[], next?: number}]} */
  const [waiting, page] = await Promise.all([read('ListWaitingShops'), read('ListShops', { search, after })]);
  const searchField = inputField(t('list.searchBy'), 'search', { type: 'search', required: false, value: search });
  return [
    waiting.length > 0 && card(t('list.waiting'), shopTable(t('list.waiting'), waiting), turnDownAll(waiting)),
    card(
      t('list.admitted'),
      form(searchField, { label: t('list.search'), run: (values) => redraw(null, pathInRole('shops', values)) }),
      page.shops.length > 0 ? shopTable(t('list.admitted'), page.shops) : el('p.soft', t('list.none')),
      page.next != null && linkButton(pathInRole('shops', { after: page.next }), t('list.next')),
    ),
    town.isOperator && invitationCard(),
  ];
}

/**
 * @param {string} name
 * @param {ListedShop[]} shops
 */
function shopTable(name, shops) {
  const headings = [t('details.name'), t('field.Business.address'), t('field.Business.trade'), t('list.standing')];
  const rows = shops.map((shop) => [
    link(pathInRole('shop', { account: shop.account }), shop.name),
    addressText(shop.address),
    tradeName(shop.trade),
    standingBadge(shop.standing),
  ]);
  return table(name, headings, rows);
}

/** @param {ListedShop[]} waiting */
function turnDownAll(waiting) {
  const shops = waiting
    .filter(({ standing }) => standing === 'WAITING')
    .map(({ account }) => account)
    .slice(0, MAX_TURNED_DOWN);
  const run = () => saveAndRedraw('TurnDownShops', { shops });
  const sure = confirmation(t('list.allAreFalse', { count: shops.length }));
  return (
    town.isOperator &&
    shops.length > 1 &&
    disclosure(t('list.flooded'), form(sure, { label: t('list.turnDownAll'), run }))
  );
}

function invitationCard() {
  const run = async () => [t('invitation.code'), codeBlock(await write('InviteShop'))];
  return card(t('invitation.title'), el('p', t('invitation.explained')), buttons({ label: t('invitation.make'), run }));
}
