// Loads and links the pages of a list.
import { queryString } from '../client/connection.js';
import { live } from './actions.js';
import { el, link } from './elements.js';
import { session } from './session.js';
import { t } from './texts.js';

/** @import { Child } from './elements.js' */
/** @import { AddressParameters } from './router.js' */

export const PAGE_SIZE = 20;

/**
 * Links to the first and the next page, if this is not that page.
 * @param {string} path of the screen
 * @param {AddressParameters} parameters of this page; `after` is its cursor
 * @param {string | undefined} next the cursor of the next page
 */
export function pageLinks(path, parameters, next) {
  /** @type {(after: string | undefined, text: string) => Child} */
  const pageLink = (after, text) => link(path + queryString({ ...parameters, after }), text);
  const links = [
    parameters.after ? pageLink(undefined, t('common.firstPage')) : null,
    next ? pageLink(next, t('common.nextPage')) : null,
  ];
  return links.some(Boolean) && el('p.row', links);
}

/**
 * A live region whose data is loaded again only after the chain or the projection has advanced.
 * @template Data
 * @param {() => Promise<Data>} load
 * @param {(data: Data) => Child} render
 */
export function liveList(load, render) {
  /** @type {{position: string, data: Data} | undefined} */
  let loaded;
  return live(async () => {
    const position = `${session.status.head.hash} ${session.status.projectionLag}`;
    if (loaded?.position !== position) {
      loaded = { position, data: await load() };
    }
    return render(loaded.data);
  });
}
