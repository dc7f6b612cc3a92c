// The accounts that have a name or a balance.
import { accountLink } from '../account-names.js';
import { card, copyable, el, short, table } from '../elements.js';
import { PAGE_SIZE, liveList, pageLinks } from '../paging.js';
import { canBrowse, isGovernor, session } from '../session.js';
import { t } from '../texts.js';
import { tokenAmount, tokenLink, tokenRows } from '../tokens.js';

/** @import { AddressParameters, Screen } from '../router.js' */

/** @param {string} id of an account with a name */
function kindOf(id) {
  if (id === session.keeperAccount || id === session.governorsAccount) {
    return t(id === session.keeperAccount ? 'accounts.keeper' : 'accounts.governors');
  }
  if (session.contractAccounts.has(id)) {
    return t('common.contract');
  }
  return t(isGovernor(id) ? 'account.governor' : 'accounts.addressBook');
}

function namedCard() {
  const rows = [...session.names]
    .sort(([, first], [, second]) => first.localeCompare(second))
    .map(([id]) => [accountLink(id), kindOf(id), copyable(id, short(id))]);
  const headings = [t('common.name'), t('form.kind'), t('common.id')];
  return card(t('accounts.named'), table(t('accounts.named'), headings, rows));
}

/** @param {string | undefined} after */
async function holdersCard(after) {
  const headings = [t('common.account'), t('token.balance'), t('token.title')];
  const list = await liveList(
    () => tokenRows('balances', { order: 'key.account', after, limit: PAGE_SIZE }),
    ({ rows, next }) => {
      const cells = rows.map(({ key: { account, asset }, value }) => [
        accountLink(account),
        tokenAmount(asset, value),
        tokenLink(asset),
      ]);
      const holders = rows.length > 0 ? table(t('accounts.holders'), headings, cells) : el('p.soft', t('common.none'));
      return [holders, pageLinks('accounts', { after }, next)];
    },
  );
  return card(t('accounts.holders'), list);
}

/**
 * @param {AddressParameters} parameters `after` is the cursor of the holders
 * @returns {Promise<Screen>}
 */
export async function accountsScreen({ after }) {
  const content = [!after && namedCard(), canBrowse('token') && (await holdersCard(after))];
  return { title: t('accounts.title'), content };
}
