// Family search, with links to lists, the new-family form and past erasures.
/** @import { Child } from '../../parts.js' */
/** @import { Address } from '../common/town.js' */
import { addressText } from '../common/words.js';
import { card, dataTable, el, fill, form, inputField, link, linkButton, pathTo, read, row } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{id: string, clientNumber: string, name: string, address: Address, members: string[]}} Found */

const MAX_FOUND = 50;

/**
 * Shows no families before a search, because each one shown is journalled. Search terms are kept out of the URL and
 * browser history.
 * @returns {Child}
 */
export function drawSearch() {
  const results = el('div');
  const field = inputField(t('search.field'), 'search', { type: 'search', required: false, maxlength: 60 });
  /** @param {Record<string, string>} values */
  const run = async ({ search }) => {
    fill(results, resultsPart(await read('FindFamilies', { search })));
  };
  return [
    row(
      linkButton('office/list', t('list.title'), { primary: true }),
      linkButton('office/new-family', t('form.new')),
      linkButton('office/erased', t('erasures.title')),
    ),
    card(null, form(field, { label: t('search.run'), run }), results),
  ];
}

/** @param {Found[]} rows */
function resultsPart(rows) {
  const table = dataTable({
    name: t('search.title'),
    empty: t('search.none'),
    rows,
    columns: [
      {
        title: t('common.name'),
        value: ({ name }) => name,
        show: ({ id, name }) => link(pathTo('office/family', { id }), name),
      },
      { title: t('common.clientNumber'), value: ({ clientNumber }) => clientNumber },
      { title: t('common.address'), value: ({ address }) => addressText(address) },
      { title: t('common.members'), value: ({ members }) => members.join(', ') },
    ],
  });
  return [table, rows.length >= MAX_FOUND && el('p.soft', t('search.more', { count: MAX_FOUND }))];
}
