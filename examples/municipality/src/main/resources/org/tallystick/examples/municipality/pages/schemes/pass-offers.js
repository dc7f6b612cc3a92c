// The offers of a city pass. Adding or withdrawing one needs four-eyes approval.
/** @import { Child } from '../../parts.js' */
/** @import { PassOffer, PassProvider, SchemeName } from '../common/town.js' */
import {
  buttons,
  card,
  el,
  form,
  inputField,
  lines,
  moneyField,
  parseCents,
  read,
  saveAndRedraw,
  selectField,
} from '../kit/kit.js';
import { t } from './texts.js';

/**
 * @param {SchemeName} scheme
 * @returns {Promise<Child>} the list of offers, and the form for a new one
 */
export async function passOfferCards(scheme) {
  /** @type {PassProvider[]} */
  const all = await read('ListPassOffers');
  const providers = all.filter((provider) => provider.scheme.name === scheme.name);
  if (providers.length === 0) {
    return card(t('offers.title'), el('p', t('offers.noShops')));
  }
  const rows = providers.flatMap((provider) => provider.offers.map((offer) => offerLine(provider, offer)));
  return [
    card(t('offers.title'), rows.length === 0 ? el('p', t('offers.none')) : lines(rows)),
    card(t('offers.add'), newOfferForm(scheme, providers)),
  ];
}

/**
 * @param {PassProvider} provider
 * @param {PassOffer} offer
 */
function offerLine({ scheme, name }, { product, title, cents, timesEach, timesLeft = 0 }) {
  const withdraw = () => saveAndRedraw('WithdrawPassOffer', { scheme, product });
  return [
    el('b', `${title}, ${name}`),
    el('p', t('offers.terms', { cents, timesEach, timesLeft })),
    buttons({ label: t('offers.withdraw', { title }), run: withdraw }),
  ];
}

/**
 * @param {SchemeName} scheme
 * @param {PassProvider[]} providers
 */
function newOfferForm(scheme, providers) {
  const fields = [
    selectField(t('offers.shop'), 'shop', Object.fromEntries(providers.map(({ shop, name }) => [shop, name]))),
    inputField(t('offers.name'), 'title', { maxlength: 40 }),
    moneyField(t('offers.price'), 'price'),
    inputField(t('offers.timesEach'), 'timesEach', { type: 'number', min: 1, max: 366, value: 1 }),
    inputField(t('offers.timesInAll'), 'timesInAll', { type: 'number', min: 1, required: false }),
  ];
  /** @param {Record<string, string>} values */
  const run = ({ shop, title, price, timesEach, timesInAll }) =>
    saveAndRedraw('AddPassOffer', {
      scheme,
      shop,
      title,
      cents: parseCents(price),
      timesEach: Number(timesEach),
      timesInAll: timesInAll ? Number(timesInAll) : undefined,
    });
  return form(fields, { label: t('offers.ask'), run });
}
