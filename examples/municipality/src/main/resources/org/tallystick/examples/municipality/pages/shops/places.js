// Where people can pay.
/** @import { Child } from '../../parts.js' */
/** @import { Address, PassOffer, PassProvider, SchemeName, Trade } from '../common/town.js' */
import { addressText, tradeName } from '../common/words.js';
import { card, el, formatMoney, lines, read, spread } from '../kit/kit.js';
import { t } from './texts.js';

/** @typedef {{name: string, address: Address, trade: Trade}} Place */

/**
 * @param {SchemeName[]} [schemes] only these; all that run by default
 * @returns {Promise<Child>}
 */
export async function placeCards(schemes) {
  /** @type {[{scheme: SchemeName, title: string, places: Place[]}[], PassProvider[]]} */
  const [all, providers] = await Promise.all([read('ListPlaces'), read('ListPassOffers')]);
  const shown = all.filter(({ scheme }) => schemes?.some(({ name }) => name === scheme.name) ?? true);
  const cards = shown.map(({ scheme, title, places }) => {
    const ofPass = providers.filter((provider) => provider.scheme.name === scheme.name);
    return card(title, lines(ofPass.length > 0 ? ofPass.map(providerLine) : places.map(placeLine), t('places.none')));
  });
  return cards.length > 0 ? cards : el('p.soft', t('places.none'));
}

/** @returns {Promise<Child>} */
export function drawPlaces() {
  return placeCards();
}

/** @param {PassProvider} provider */
function providerLine({ name, address, offers }) {
  /** @param {PassOffer} offer */
  const offerLine = ({ title, cents, timesEach }) =>
    el(
      'li',
      spread([title, el('small', t('places.timesEach', { count: Number(timesEach) }))], el('b', formatMoney(cents))),
    );
  return [
    el('b', name),
    el('div', addressText(address)),
    offers.length > 0 ? el('ul.outcomes', offers.map(offerLine)) : el('small', t('places.noOffers')),
  ];
}

/** @param {Place} place */
function placeLine({ name, address, trade }) {
  return [spread(el('b', name), el('span.soft', tradeName(trade))), addressText(address)];
}
