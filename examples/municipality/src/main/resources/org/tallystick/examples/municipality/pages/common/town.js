// Town data shared by all roles.
import { Key } from '../../tallystick.js';
import { clientFor, isUnreachable, read, storageKey } from '../kit/kit.js';

/** @typedef {{name: string}} SchemeName */
/** @typedef {{measure: 'MONEY' | 'USES', units: number}} Quantity */
/** @typedef {'BUDGET' | 'USES' | 'BILLS' | 'ON_REQUEST' | 'PASS'} Form */
/** @typedef {{product: {name: string}, title: string, cents: number, timesEach: number, timesLeft?: number}} PassOffer */
/**
 * @typedef {object} PassProvider
 * @property {SchemeName} scheme
 * @property {string} passTitle
 * @property {string} shop
 * @property {string} name
 * @property {Address} address
 * @property {PassOffer[]} offers
 */
/** @typedef {'CLOTHES' | 'TOYS' | 'BICYCLES' | 'SPORT' | 'CULTURE' | 'SCHOOL'} Trade */
/** @typedef {{street: string, number: string, postcode: string, place: string}} Address */

/**
 * @typedef {object} Offer
 * @property {string} title
 * @property {Form} form
 * @property {Quantity} amount
 * @property {Quantity} olderAmount
 * @property {number} minAge
 * @property {number} maxAge
 * @property {number} fullIncome
 * @property {number} maxIncome
 * @property {Trade[]} trades
 */

/**
 * Mirrors `SchemesPart.ListedScheme`; amounts are in cents.
 * @typedef {object} ListedScheme
 * @property {SchemeName} scheme
 * @property {Offer} offer
 * @property {'WAITING' | 'ACTIVE' | 'PAUSED' | 'CLOSED'} state
 * @property {string} first
 * @property {string} last
 * @property {boolean} hasEnded
 * @property {number} price
 * @property {Plan} [plan] only for staff
 */

/**
 * @typedef {object} Plan
 * @property {{budget: number, each: number}} terms
 * @property {{granted: number, reserved: number, paid: number, refunded: number}} totals
 * @property {number} writtenOff
 */

/** Mirrors `TownApplication.TownFacts`. Populated before any screen is rendered. */
export const town = {
  name: '',
  address: '',
  help: '',
  objections: '',
  regulation: '',
  publicUrl: '',
  /** @type {('BENEFITS' | 'AGREEMENTS' | 'CARE' | 'PAPERS' | 'POLLS')[]} */
  subjects: ['BENEFITS'],
  organisation: '',
  isOperator: true,
  isTrial: false,
  /** @type {{name: string, gateway: string}[]} */
  region: [],
};

/**
 * Loads `town` once, with a separate key because staff have none before sign-in. Falls back to cached data when
 * offline.
 * @returns {Promise<void>}
 */
export async function loadTown() {
  if (town.name) {
    return;
  }
  const place = storageKey('town');
  const stored = localStorage.getItem(place);
  const fresh = askTown().then((facts) => {
    Object.assign(town, facts);
    localStorage.setItem(place, JSON.stringify(facts));
  });
  if (!stored) {
    return fresh;
  }
  Object.assign(town, JSON.parse(stored));
  fresh.catch((error) => isUnreachable(error) || console.error(error));
}

async function askTown() {
  return read('AboutTown', {}, await clientFor(await Key.generate()));
}

/** @returns {Promise<ListedScheme[]>} those of all years, the latest first */
export function listSchemes() {
  return read('ListSchemes');
}

/** @type {Promise<ListedScheme[]> | undefined} titles do not change, and an order can name a scheme in every step */
let titledSchemes;

/**
 * @param {SchemeName} scheme
 * @returns {Promise<string>} its title, or its name without the organisation if it is new
 */
export async function schemeTitle({ name }) {
  titledSchemes ??= listSchemes().catch(() => []);
  const listed = (await titledSchemes).find(({ scheme }) => scheme.name === name);
  return listed?.offer.title ?? name.slice(name.indexOf('/') + 1);
}
