// The shop of this point of sale. Provides `start`, `gate` and `name` for the `till` role.
/** @import { Child } from '../../parts.js' */
/** @import { Screen } from '../kit/router.js' */
/** @import { Shop, ShopInScheme } from './details.js' */
import {
  DAY,
  buttons,
  card,
  el,
  form,
  lines,
  link,
  note,
  readOrRecall,
  redraw,
  refuse,
  session,
  spread,
} from '../kit/kit.js';
import { changeCards, detailFacts, schemeBadge } from './details.js';
import { drawNotAdmitted, drawRegistration } from './registration.js';
import { connectAsShop, isOfAnotherShop } from './shop-key.js';
import { t } from './texts.js';

/** How long a change to the shop's details is highlighted. */
const NEWS_TERM = 30 * DAY;

/** @type {Shop | null} */
let shop = null;

/** @type {string | undefined} the code of another shop that a link has brought, until the cashier has chosen */
let offered;

/**
 * A link never switches shops automatically, because an attacker could send one to divert sales.
 * @param {string} [code] from the address
 * @returns {Promise<void>}
 */
export async function start(code) {
  offered = code && (await isOfAnotherShop(code)) ? code : undefined;
  await connectAsShop(offered ? undefined : code);
}

/** @returns {Child} */
function drawOffer() {
  /** @param {string} [code] */
  const choose = async (code) => {
    await connectAsShop(code);
    offered = undefined;
    await redraw();
  };
  const stay = { label: t('own.stay'), run: () => choose() };
  const leave = { label: t('registration.otherShop'), run: () => choose(offered) };
  return card(null, note('warn', t('own.otherShop')), form([], stay, leave));
}

/**
 * Loads the shop, even when offline.
 * @returns {Promise<Screen | undefined>} the screen of one that is not admitted, or the question of `start`
 */
export async function gate() {
  const loaded = await readOrRecall('MyShop');
  shop = loaded;
  if (offered) {
    return { title: t('registration.otherShop'), draw: drawOffer };
  }
  if (!loaded) {
    return { title: t('registration.title'), draw: drawRegistration };
  }
  const isAdmitted = loaded.standing === 'ADMITTED' || loaded.standing === 'SUSPENDED';
  return isAdmitted ? undefined : { title: t('registration.yours'), draw: () => drawNotAdmitted(loaded) };
}

/** @returns {string | undefined} */
export function name() {
  return shop?.business.name;
}

/** @returns {Shop} as `gate` last loaded it */
export function currentShop() {
  return shop ?? refuse('NotAllowed');
}

/** @returns {Child} what a shop must not miss */
export function shopNotices() {
  const { standing, awaited, isChanged, since } = currentShop();
  const look = link('till/shop', t('own.look'));
  const isNews = isChanged && Date.now() - Date.parse(since) < NEWS_TERM;
  return [
    standing === 'SUSPENDED' && note('bad', t('own.suspended')),
    awaited.length > 0 && note('warn', t('own.changeWaits'), ' ', look),
    awaited.length === 0 && isNews && note('warn', t('own.changed'), ' ', look),
  ];
}

/** @returns {Promise<Child>} */
export async function drawOwnShop() {
  const own = currentShop();
  return [
    own.standing === 'SUSPENDED' && note('bad', t('own.suspended')),
    card(t('shop.schemes'), lines(own.schemes.map(schemeLine), t('shop.noSchemes'))),
    card(own.business.name, detailFacts(own.business), el('p.soft', t('own.howToChange'))),
    await changeCards(own),
  ];
}

/** @param {ShopInScheme} inScheme */
function schemeLine(inScheme) {
  const { scheme, title, wish, takesPart } = inScheme;
  const isIn = takesPart || wish === 'JOIN';
  const run = async () => {
    await session.client.call('entitlement', isIn ? 'Leave' : 'Join', { scheme });
    await redraw(t('own.wishNoted'));
  };
  return [spread(title, schemeBadge(inScheme)), buttons({ label: isIn ? t('own.leave') : t('own.join'), run })];
}
