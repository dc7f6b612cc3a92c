// The frame. An address is #/ROLE/VIEW?PARAMETERS. The module of a role exports `name`, `start(code)`, and `views`, each with a
// `title`, `draw(parameters, signal)` and perhaps a `tab`. Its `gate()` may give a view that comes before all others.
import { card, el, fill, note, refresh } from '../parts.js';
import { language } from '../words.js';
import { explain, go, ownKey, remembered, row, town, useKey } from './kit.js';
import { say } from './texts.js';

const [header, main, footer] = ['header', 'main', 'footer'].map((name) => document.querySelector(name));
const WELCOME = {
  start: async () => useKey(await ownKey('phone')),
  views: {
    '': {
      title: say('Welcome', 'Welkom'),
      draw: () =>
        card(
          say('What do you want to do?', 'Wat wilt u doen?'),
          row(
            go('holder', say('Use my credit', 'Mijn tegoed gebruiken'), true),
            go('till', say('Open the till', 'De kassa openen')),
          ),
        ),
    },
  },
};
let [started, leaving] = [undefined, new AbortController()];

function frame(name, role, view, gated) {
  const tabs = Object.entries(role.views).filter(([, one]) => one.tab && !gated);
  const translate = () => {
    localStorage.language = say('nl', 'en');
    location.reload();
  };
  document.body.className = name;
  document.title = `${view.title} – ${town.name ?? ''}`;
  fill(
    header,
    el(
      'a.skip',
      {
        href: '#/',
        onclick: (event) => {
          event.preventDefault();
          main.focus();
        },
      },
      say('Skip to the content', 'Naar de inhoud'),
    ),
    el(
      'div.top',
      el('span.brand', el('img', { src: '../icon.svg', alt: '' }), el('span', town.name, el('small', role.name))),
      el('button', { lang: say('nl', 'en'), onclick: translate }, say('Nederlands', 'English')),
    ),
    tabs.length > 0 &&
      el(
        'nav',
        tabs.map(([path, one]) =>
          el('a', { href: `#/${name}/${path}`, 'aria-current': one === view && 'page' }, one.tab),
        ),
      ),
  );
  fill(
    footer,
    town.help &&
      el('p', say(`Need help? Call or visit us: ${town.help}.`, `Hulp nodig? Bel of kom langs: ${town.help}.`)),
    el(
      'p',
      say(
        'This is a trial. The town, its people and the sign-in for staff are made up.',
        'Dit is een proef. De gemeente, de inwoners en het inloggen van medewerkers zijn verzonnen.',
      ),
    ),
  );
}

town.redraw = async (message, to) => {
  leaving.abort();
  if (to) history.pushState(null, '', `#/${to}`);
  const { signal } = (leaving = new AbortController());
  const [, name = 'welcome', path = '', query] = /^(?:#\/(office|holder|till|auditor)\/?(\w*)\??(.*))?/.exec(
    location.hash,
  );
  const parameters = Object.fromEntries(new URLSearchParams(query));
  let [role, view, gate, content] = [WELCOME, WELCOME.views['']];
  main.ariaBusy = true;
  try {
    role = name === 'welcome' ? WELCOME : await import(`./${name}.js`);
    view = role.views[Object.hasOwn(role.views, path) ? path : ''];
    town.chainId ??= (await (await fetch('../health/live')).json()).chainId;
    if (started !== name || parameters.code) await role.start(parameters.code);
    if (parameters.code) history.replaceState(null, '', `#/${name}/`); // the code is a secret
    started = name;
    Object.assign(town, await remembered('about'));
    view = (gate = await role.gate?.()) ?? view;
    content = await view.draw(parameters, signal);
  } catch (error) {
    content = [explain(error), el('button', { onclick: () => location.reload() }, say('Try again', 'Probeer opnieuw'))];
  }
  if (signal.aborted) return;
  frame(name, role, view, gate);
  fill(
    main,
    el('h1', { tabindex: -1 }, view.title),
    message && el('div', { role: 'alert' }, note('good', message)),
    content,
  );
  (main.querySelector('[autofocus]') ?? main.firstChild).focus();
  scrollTo(0, 0);
  main.ariaBusy = null;
};

document.documentElement.lang = language;
addEventListener('hashchange', () => town.redraw());
addEventListener('click', (event) => event.target.closest('a:not(.skip)')?.href === location.href && town.redraw());
setInterval(() => document.hidden || refresh(), 5_000);
town.redraw();
