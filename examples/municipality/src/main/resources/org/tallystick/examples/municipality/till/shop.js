// The shop to which this till belongs, and its sales on their way to the ledger.
// The till's key follows from the shop's code, so a shop can have several tills.
/** @import { Possible, Presented, Shop, SignedPass } from '../types.js' */
/** @import { Outcome, Sale } from './outbox.js' */
import { refresh, session } from '../../parts.js';
import { keyOfCode, normalizeCode } from '../common/codes.js';
import { refuse } from '../common/errors.js';
import { connectWith, ownKey, verifyPass } from '../common/keys.js';
import { ask, askOrRecall, ownAccount } from '../common/server.js';
import { schemeOf, storageKey } from '../common/state.js';
import { SECOND, pause } from '../common/time.js';
import { OfflineScanner } from './offline-scanner.js';
import { Outbox } from './outbox.js';

/** How long a cashier waits for the ledger. After that the sale is sent in the background. */
const CASHIER_PATIENCE = 6 * SECOND;

/** @type {Shop | null} */
let shop = null;

/** @type {Map<string, Outbox>} by the account of the shop */
const outboxes = new Map();

/**
 * Connects with the key of a shop. Without a code that is the shop of this tab, or else the last one of this browser.
 * @param {string} [code]
 * @returns {Promise<void>}
 */
export async function connectAsShop(code) {
  const choice = storageKey('till');
  const key = code ? await keyOfCode(normalizeCode(code)) : undefined;
  if (key) {
    sessionStorage[choice] = key.account;
    localStorage[choice] = key.account;
  }
  const account = sessionStorage[choice] ?? localStorage[choice];
  await connectWith(await ownKey(`till ${account}`, key));
}

/**
 * Asks for the shop of the key in use.
 * @returns {Promise<Shop | null>} null if it has not registered
 */
export async function loadShop() {
  shop = await askOrRecall('myShop');
  return shop;
}

/**
 * The shop as it was last loaded.
 * @returns {Shop}
 */
export function currentShop() {
  return shop ?? refuse('NotSignedIn');
}

/** @returns {string | undefined} undefined until a registered shop has been loaded */
export function shopName() {
  return shop?.business.name;
}

/**
 * The outbox of the shop whose key is in use.
 * @returns {Outbox}
 */
export function outbox() {
  const account = ownAccount();
  let found = outboxes.get(account);
  if (!found) {
    found = new Outbox(localStorage, storageKey(`${account} sale `), (call) =>
      session.client.call('entitlement', 'Redeem', call),
    );
    outboxes.set(account, found);
  }
  return found;
}

function offlineScanner() {
  return new OfflineScanner(localStorage, storageKey(`${ownAccount()} cards `), {
    fetchCards: (scheme) => ask('workingCards', { scheme }),
    centsPerUnit: (scheme) => schemeOf(scheme).terms.cents,
    verifyPass,
    now: Date.now,
  });
}

/**
 * Judges a scan without the server.
 * @param {Presented[]} presented
 * @returns {Promise<Possible[]>}
 */
export function scanOffline(presented) {
  return offlineScanner().scan(presented, outbox().sales());
}

/**
 * Puts a sale into the outbox.
 * @param {SignedPass} pass the holder's consent
 * @param {number} amount in the units of the scheme
 * @param {{soldAt?: number, code?: string}} [paper] the time and the coupon of a sale from a paper list
 * @returns {Sale}
 */
export function saveSale(pass, amount, { soldAt = Date.now(), code } = {}) {
  const product = { name: currentShop().business.trade };
  const cents = amount * schemeOf(pass.statement.scheme).terms.cents;
  return outbox().add({ pass, product, amount, soldAt: new Date(soldAt).toISOString() }, cents, code);
}

/**
 * Sends a sale while the cashier waits.
 * @param {Sale} sale
 * @returns {Promise<Outcome>} `unknown` also if the ledger is slow; the attempt then goes on
 */
export async function sendSale(sale) {
  const outcome = await Promise.race([outbox().send(sale), pause(CASHIER_PATIENCE)]);
  return outcome ?? { status: 'unknown' };
}

/**
 * Sends the sales that wait, and renews the lists of cards. Does nothing while the key of another role is in use.
 * @returns {Promise<void>}
 */
export async function synchronize() {
  if (!shop?.known || shop.id !== ownAccount()) {
    return;
  }
  const running = shop.schemes
    .filter(({ scheme, admission }) => admission === 'ADMITTED' && !schemeOf(scheme).ended)
    .map(({ scheme }) => scheme);
  const [sent] = await Promise.all([outbox().sendWaiting(), offlineScanner().renewLists(running)]);
  if (sent > 0) {
    await refresh();
  }
}
