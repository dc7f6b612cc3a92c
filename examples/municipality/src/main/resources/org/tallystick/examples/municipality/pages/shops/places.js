// Where people can pay.
/** @import { Child } from '../../parts.js' */
/** @import { Address, SchemeName, Trade } from '../common/town.js' */
import { addressText, tradeName } from '../common/words.js';
import { card, el, lines, read, spread } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{name: string, address: Address, trade: Trade}} Place */

/**
 * @param {SchemeName[]} [schemes] only these; all that run by default
 * @returns {Promise<Child>}
 */
export async function placeCards(schemes) {
  /** @type {{scheme: SchemeName, title: string, places: Place[]}[]} */
  const all = await read('ListPlaces');
  const shown = all.filter(({ scheme }) => schemes?.some(({ name }) => name === scheme.name) ?? true);
  const cards = shown.map(({ title, places }) => card(title, lines(places.map(placeLine), t('places.none'))));
  return cards.length > 0 ? cards : el('p.soft', t('places.none'));
}

/** @returns {Promise<Child>} */
export function drawPlaces() {
  return placeCards();
}

/** @param {Place} place */
function placeLine({ name, address, trade }) {
  return [spread(el('b', name), el('span.soft', tradeName(trade))), addressText(address)];
}
