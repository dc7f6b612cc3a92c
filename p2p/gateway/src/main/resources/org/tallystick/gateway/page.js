// Connects, draws the frame, follows the address bar, and keeps the screen up to date.
import { Key, LedgerError, connect, contractAccount } from './tallystick.js';
import { language } from './words.js';
import { el, fill, link, note, output, problem, refresh, session, storedTrust, t } from './parts.js';
import { VIEWS } from './views.js';

const [header, main, footer] = ['header', 'main', 'footer'].map((name) => document.querySelector(name));
const GATEWAY = new URL('.', import.meta.url);
const KNOWN_LEDGER = `chainId ${GATEWAY.pathname}`; // one host can serve several ledgers
const banner = output();
const historyNotice = output();
const pause = (millis) => new Promise((resolve) => setTimeout(resolve, millis));
let [visit, paused, obstacle, connection] = [0, false, null, null];

function frame() {
  const [other, name] = language === 'nl' ? ['en', 'English'] : ['nl', 'Nederlands'];
  const box = el('input', { type: 'search', 'aria-label': t('searchHint'), placeholder: t('searchHint') });
  const onsubmit = (event) => {
    event.preventDefault();
    location.hash = `#/search?q=${encodeURIComponent(box.value)}`;
  };
  fill(
    header,
    el('button.skip', { onclick: () => main.focus() }, t('skip')),
    el(
      'div.top',
      el(
        'a.brand',
        { href: '#/' },
        el('img', { src: 'icon.svg', alt: '' }),
        session.client?.genesis.network ?? 'Tallystick',
      ),
      !obstacle && el('form', { role: 'search', onsubmit }, box, el('button', t('search'))),
      el(
        'button',
        {
          lang: other,
          onclick: () => {
            localStorage.language = other;
            location.reload();
          },
        },
        name,
      ),
    ),
    !obstacle &&
      el(
        'nav',
        [
          'overview',
          'blocks',
          'contracts',
          'governance',
          'nodes',
          ...(session.client.contracts.has('attachments') ? ['data', 'me'] : []),
          'key',
        ].map((view) => el('a', { href: `#/${view}` }, t(view))),
      ),
    banner,
    historyNotice,
  );
  fill(
    footer,
    !obstacle &&
      el(
        'div.row.between',
        el('span', `${t('ledgerId')}: `, el('code', session.client.chainId)),
        link('trust', t('trust')),
        el(
          'button',
          { onclick: (event) => fill(event.target, t((paused = !paused) ? 'resume' : 'pause')) },
          t(paused ? 'resume' : 'pause'),
        ),
      ),
  );
}

async function blocked(error) {
  if (error.reason === 'WRONG_CHAIN') {
    const onclick = () => {
      localStorage[KNOWN_LEDGER] = error.served;
      start();
    };
    return [
      t('cannotShow'),
      note('warn', t('otherLedger', el('code', localStorage[KNOWN_LEDGER]), el('code', error.served))),
      el('button', { onclick }, t('goOn')),
    ];
  }
  // A person needs no role for their own data.
  const own =
    error.status === 403 &&
    session.client &&
    (await VIEWS.get('me')({ after: location.hash.split('after=')[1] }).catch(() => null));
  if (own) return [...own, el('h2', t('key')), (await VIEWS.get('key')()).slice(1)];
  const needsKey = [401, 403].includes(error.status) && error.reason !== 'PROXY_REJECTED';
  return needsKey
    ? [t('signIn'), problem(error), (await VIEWS.get('key')()).slice(1)]
    : [t('cannotShow'), problem(error)];
}

async function draw() {
  const own = ++visit;
  const address = location.hash;
  const [path, query] = address.slice(2).split(/\?(.*)/s);
  const [name, ...parts] = (path || 'overview').split('/');
  main.ariaBusy = true;
  const known = VIEWS.has(name) && parts.every((part) => /^\w[\w.-]*$/.test(part));
  const [heading, ...content] = await (obstacle || !known
    ? blocked(obstacle ?? new LedgerError('NOT_FOUND', ''))
    : VIEWS.get(name)(Object.fromEntries(new URLSearchParams(query)), ...parts).catch(blocked));
  if (own !== visit) return;
  fill(main, el('h1', heading), content);
  main.ariaBusy = null;
  main.dataset.address = address;
  document.title = `${main.firstChild.textContent} · ${session.client?.genesis.network ?? 'Tallystick'}`;
  for (const tab of header.querySelectorAll('nav a')) tab.ariaCurrent = tab.hash === `#/${name}` ? 'page' : null;
  if (own > 1) {
    main.focus({ preventScroll: true });
    scrollTo(0, 0);
  }
}

async function readStatus(client) {
  const versions = client.contracts.has('registry') ? client.query('registry', 'AllVersions').catch(() => null) : null;
  const before = JSON.stringify(session.versions);
  session.status = await client.get('/v1/status');
  session.versions = await versions;
  session.together ??= await contractAccount('governance');
  session.status.governors.sort((a, b) => a.name.localeCompare(b.name));
  session.names = new Map([
    [session.together, t('together')],
    ...session.status.governors.map((one) => [one.account, one.name]),
  ]);
  if (before && before !== JSON.stringify(session.versions)) await client.refresh();
}

/** Says that blocks which the page has shown are missing, until the reader closes the notice. */
function tellOfLostBlocks(reason) {
  session.assets.clear();
  const close = el('button', { onclick: () => fill(historyNotice) }, t('understood'));
  fill(historyNotice, note('warn', el('p', t(reason)), close));
}

/** Refreshes each second while blocks come, and every five otherwise, since health changes without them. */
async function follow(client, signal) {
  let stale = 0;
  const onConnection = (connected) => {
    stale = 2; // twice, as the lists follow a moment after a block
    if (connected || !banner.firstChild) fill(banner, !connected && note('warn', t('offline')));
  };
  (async () => {
    for await (const _ of client.stream('blocks', { signal, onConnection, patience: 10_000 })) stale = 2;
  })().catch((error) => {
    if (error.reason === 'LOST_HISTORY' || error.reason === 'BEHIND') tellOfLostBlocks(error.reason);
    pause(1_000).then(start);
  });
  for (let round = 1; !signal.aborted; round++) {
    await pause(1_000);
    if (!paused && !document.hidden && (stale-- > 0 || round % 5 === 0))
      await Promise.allSettled([readStatus(client).then(refresh)]);
  }
}

/** Connects to the ledger that this browser first saw at this address. */
async function start(retrying) {
  connection?.abort();
  const { signal } = (connection = new AbortController());
  const before = obstacle?.reason;
  try {
    session.key = await Key.load();
    const client = await connect(GATEWAY, { key: session.key });
    client.trust = storedTrust(client.chainId);
    if ((localStorage[KNOWN_LEDGER] ??= client.chainId) !== client.chainId)
      throw new LedgerError('WRONG_CHAIN', '', { served: client.chainId });
    session.client = client;
    await readStatus(client);
    obstacle = null;
    follow(client, signal);
  } catch (error) {
    obstacle = error;
    fill(banner);
    pause(3_000).then(() => signal.aborted || start(true));
  }
  if (retrying && obstacle?.reason === before) return;
  frame();
  await draw();
  performance.mark('content');
}

document.documentElement.lang = language;
addEventListener('hashchange', () => (session.status || obstacle) && draw());
addEventListener('keychange', () => start());
start();
