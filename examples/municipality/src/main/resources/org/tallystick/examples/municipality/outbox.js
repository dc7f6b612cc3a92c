// A till saves each sale before it sends it, and keeps it until the ledger has answered. So a sale survives a lost connection.
import { accountOf, verifyStatement } from '../tallystick.js';
import { refresh, session } from '../parts.js';
import { ask, need, schema, schemeOf, stored, sum, town } from './kit.js';

/** What a till risks without connection, in cents, and the age in ms up to which its list of cards counts. */
export const OFFLINE = { sale: 2_500, all: 25_000, age: 45 * 60_000 };

const sending = new Map();
const prefix = (kind) => stored(`${session.client.account} ${kind} `);
const keep = (sale) => localStorage.setItem(sale.id, JSON.stringify(sale));
const cardList = (scheme) => JSON.parse(localStorage[prefix('cards') + scheme.name] ?? '{"at":0,"cards":{}}');

/** The sales that wait, and with a `reason` those that the ledger refused. */
export const unsent = () =>
  Object.keys(localStorage)
    .filter((name) => name.startsWith(prefix('sale')))
    .sort()
    .map((name) => JSON.parse(localStorage[name]));
export const forget = (sale) => localStorage.removeItem(sale.id);

export function save(call, code) {
  const sale = {
    id: `${prefix('sale')}${call.soldAt} ${call.pass.signer}`,
    call,
    code,
    cents: call.amount * schemeOf(call.pass.statement.scheme).terms.cents,
  };
  keep(sale);
  return sale;
}

/** Gives 'paid', the ledger's refusal, or nothing while that is not known. A booking with the sale's own time is this sale. */
export function send(sale) {
  const attempt = async () => {
    const error = await session.client.call('entitlement', 'Redeem', sale.call).then(
      () => null,
      (fault) => fault,
    );
    sending.delete(sale.id);
    if (!error || (error.reason === 'AlreadyBooked' && error.revert.value.at === sale.call.soldAt)) {
      forget(sale);
      return 'paid';
    }
    if (error.revert || error.reason === 'NOT_ADMITTED') {
      keep({ ...sale, reason: error.reason });
      return error;
    }
  };
  if (!sending.has(sale.id)) sending.set(sale.id, attempt());
  return sending.get(sale.id);
}

/** What the operation `scan` would answer, as far as the till can tell by itself. */
export async function scanOffline(presented) {
  const room = Math.min(OFFLINE.sale, OFFLINE.all - sum(unsent(), (one) => one.cents));
  const possible = [];
  for (const { scheme, key, pass } of presented) {
    const [card, list, { terms }] = [await accountOf(key), cardList(scheme), schemeOf(scheme)];
    const limit = list.cards[card.slice(0, 20)];
    if (!limit) continue;
    need(Date.now() - list.at < OFFLINE.age && room >= terms.cents, 'OfflineLimit');
    need(!unsent().some((one) => !one.reason && one.call.pass.signer === card), 'AlreadyBooked');
    need(!pass || (await verifyStatement(town.chainId, schema(), 'Pass', pass)), 'UnknownCode');
    const consent = pass?.statement.upTo ?? limit;
    possible.push({ scheme, card, offline: true, units: Math.min(consent, Math.floor(room / terms.cents)) });
  }
  return need(possible.length, 'UnknownCode') && possible;
}

/** Sends what waits, and renews lists of cards that are five minutes old. */
export async function catchUp(schemes) {
  const waiting = unsent().filter((one) => !one.reason && !sending.has(one.id));
  await Promise.allSettled([
    ...waiting.slice(0, 10).map(send),
    ...schemes
      .filter((one) => Date.now() - cardList(one).at > 300_000)
      .map(async (scheme) => {
        localStorage[prefix('cards') + scheme.name] = JSON.stringify({
          at: Date.now(),
          cards: await ask('workingCards', { scheme }),
        });
      }),
  ]);
  if (waiting.length) await refresh();
}

/** Copies the page into the browser, so that it opens without connection. */
export async function install() {
  const files = performance
    .getEntriesByType('resource')
    .map((one) => one.name)
    .filter((name) => /\.(js|css)$/.test(name));
  await (
    await caches.open('till')
  ).addAll([...new Set(files), './', '../icon.svg', '../health/live', '../v1/genesis', '../v1/contracts']);
  const rules = { createScriptURL: () => 'offline.js' };
  await navigator.serviceWorker.register(
    (globalThis.trustedTypes?.createPolicy('worker', rules) ?? rules).createScriptURL(''),
  );
}
