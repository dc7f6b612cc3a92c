// A family's phone. It has one key to sign in, and one for each right; none leaves the browser.
import { fromHex } from '../tallystick.js';
import { card, el, fill, lines, live, note, output } from '../parts.js';
import {
  PASS_LIFETIME,
  amountInput,
  ask,
  atTill,
  between,
  buttons,
  change,
  choice,
  claimLine,
  contentOf,
  counted,
  euro,
  explain,
  form,
  go,
  helpCard,
  input,
  isoDay,
  joined,
  lastDay,
  moment,
  need,
  ownKey,
  pause,
  qr,
  row,
  schemeOf,
  showCode,
  signPass,
  step,
  stored,
  tag,
  tidyCode,
  titleOf,
  toBase64,
  toCents,
  town,
  units,
  useKey,
} from './kit.js';
import { EXPENSES, TRADES, say } from './texts.js';

export const name = say('My credit', 'Mijn tegoed');
const WITHOUT_CONFIRMING = 5_000; // cents
let family;

const of = (right) => schemeOf(right.owner.scheme);
const usable = (right) => right.active && right.left > 0 && of(right).state === 'ACTIVE' && !of(right).ended;
const keyOf = (right) => ownKey(`${family.edition} ${right.owner.person}`);
const home = () => row(go('holder/', say('Back to my credit', 'Terug naar mijn tegoed')));

export async function start(code) {
  if (code) sessionStorage[stored('letter')] = code;
  await useKey(await ownKey('phone'));
}

/** Also gives each new right its key. */
export async function gate() {
  family = await ask('myFamily').catch((error) => (error.reason === 'NotSignedIn' ? null : Promise.reject(error)));
  if (!family) return { title: say('Welcome', 'Welkom'), draw: activate };
  const keys = [];
  for (const right of family.children.flatMap((child) => child.rights).filter((one) => !of(one).ended)) {
    const { account } = await keyOf(right);
    if (!right.phone.includes(account)) keys.push({ owner: right.owner, card: account });
  }
  if (keys.length) await ask('linkKeys', { keys });
  sessionStorage.removeItem(stored('letter'));
}

const activate = () =>
  card(
    null,
    el(
      'p.lead',
      say(
        'Did you get a letter from us? Enter its code. You need no password and no e-mail.',
        'Hebt u een brief van ons gekregen? Vul de code in. U hebt geen wachtwoord of e-mail nodig.',
      ),
    ),
    form(
      input(say('Code from your letter', 'Code uit uw brief'), 'code', {
        value: sessionStorage[stored('letter')],
        autocapitalize: 'characters',
        spellcheck: 'false',
      }),
      [
        say('Start', 'Begin'),
        ({ code }) =>
          change(
            'activate',
            { code: tidyCode(code) },
            say('Your credit is on this phone now.', 'Uw tegoed staat nu op deze telefoon.'),
          ),
      ],
    ),
    el(
      'p.soft',
      say(
        'Lost your letter, or no phone? Call us. You can also get a card.',
        'Brief kwijt of geen telefoon? Bel ons. U kunt ook een pas krijgen.',
      ),
    ),
  );

function rightLine(right) {
  const { offer, state } = of(right);
  const purpose = joined(offer.trades.map((trade) => TRADES[trade])) || say('costs of school', 'kosten van school');
  return [
    between(el('b', offer.title), el('span.figure', units(of(right), right.left))),
    el(
      'small',
      say(`For ${purpose}. Until ${lastDay(of(right))}.`, `Voor ${purpose}. Tot en met ${lastDay(of(right))}.`),
    ),
    !right.active
      ? tag('bad', say('Blocked. Please call us.', 'Geblokkeerd. Bel ons.'))
      : state !== 'ACTIVE' && tag('warn', say('Stopped for now', 'Nu even gestopt')),
  ];
}

const credit = () =>
  live(async () =>
    (await ask('myFamily')).children.map(({ name: child, rights }, i) =>
      card(
        child,
        lines(rights.filter((one) => !of(one).ended).map(rightLine)),
        row(
          rights.some((one) => usable(one) && atTill(of(one))) &&
            go(`holder/pay?child=${i}`, say('Pay', 'Betalen'), true),
          rights.some((one) => usable(one) && !atTill(of(one))) &&
            go(`holder/costs?child=${i}`, say('Ask costs back', 'Kosten terugvragen')),
        ),
      ),
    ),
  );

/** One QR code for all that a child has. Its passes keep their number while the picture changes, so each pays once. */
async function pay({ child: index }, signal) {
  const child = need(family.children[index], 'NotFound');
  const rights = child.rights.filter((one) => usable(one) && atTill(of(one)));
  const [number, region, waiting, trouble] = [Date.now(), el('section.centre'), output(), output()];
  const limit = (right) => Math.min(right.left, counted(of(right)) ? 1 : WITHOUT_CONFIRMING);
  const [firstName] = child.name.split(' '); // the cashier sees this screen
  const inQr = rights.slice(0, 4); // more would not scan; the digits reach all

  async function picture(code) {
    const validUntil = Date.now() + PASS_LIFETIME;
    const passes = await Promise.all(
      inQr.map(async (right) => {
        const { signatures } = await signPass(await keyOf(right), {
          scheme: right.owner.scheme,
          upTo: limit(right),
          number,
          validUntil: new Date(validUntil),
        });
        return [right.owner.scheme.name, limit(right), toBase64(fromHex(signatures[0].split(':').slice(1).join('')))];
      }),
    );
    const limits = joined(inQr.map((right) => `${units(of(right), limit(right))} (${of(right).offer.title})`));
    return [
      el('h2', firstName),
      say('Show this at the till.', 'Laat dit zien bij de kassa.'),
      await qr(['TS1', number, validUntil, ...passes].join('|')),
      el('p', say('Or say these digits, and confirm here:', 'Of noem deze cijfers en bevestig hier:')),
      showCode(code),
      el(
        'small',
        say(
          `The QR code pays at most ${limits}, each once. For more we ask you first.`,
          `Met de QR-code betaalt u hooguit ${limits}. Is het meer? Dan vragen wij het u eerst.`,
        ),
      ),
    ];
  }

  function question(asked) {
    const { scheme } = asked.card;
    const answer = async (pass) => {
      await ask('answerTill', { asked, pass: await pass });
      fill(
        waiting,
        pass &&
          note(
            'warn',
            say(
              'You said yes. Wait until it says here that you have paid.',
              'U hebt ja gezegd. Wacht tot hier staat dat u hebt betaald.',
            ),
          ),
      );
    };
    fill(waiting);
    const key = keyOf(rights.find((one) => one.owner.scheme.name === scheme.name));
    return [
      el('h2', say(`${asked.name} asks for`, `${asked.name} vraagt`)),
      el('p.figure', units(schemeOf(scheme), asked.amount)),
      el('p.soft', `${titleOf(scheme)}, ${firstName}`),
      form(
        [],
        [
          say('Yes, pay', 'Ja, betaal'),
          async () => answer(signPass(await key, { scheme, submitter: asked.shop, upTo: asked.amount, number })),
        ],
        [say('No', 'Nee'), () => answer()],
      ),
    ];
  }

  let shown;
  async function look() {
    const { code, asked, paid } = await ask('show', { rights: rights.map((one) => one.owner), number });
    if (paid && !signal.aborted) {
      const amount = units(schemeOf(paid.scheme), paid.amount);
      return town.redraw(say(`Paid: ${amount}.`, `Betaald: ${amount}.`), 'holder/');
    }
    const wanted = JSON.stringify(asked ?? [code, Math.floor((Date.now() - number) / 30_000)]);
    if (wanted !== shown && asked) step(region, question(asked));
    else if (wanted !== shown) fill(region, await picture(code));
    shown = wanted;
    fill(trouble);
  }

  need(rights.length, 'NothingLeft');
  await look();
  (async () => {
    while ((await pause(1_000), !signal.aborted))
      await look().catch((error) => trouble.firstChild ?? fill(trouble, explain(error)));
  })();
  return [waiting, region, trouble, home()];
}

/** A JPEG of at most 1,600 pixels, without the place where it was taken. */
async function shrunk(file) {
  const image = await createImageBitmap(file).catch(() => need(false, 'BadPhoto'));
  const scale = Math.min(1, 1_600 / Math.max(image.width, image.height));
  const canvas = new OffscreenCanvas(image.width * scale, image.height * scale);
  canvas.getContext('2d').drawImage(image, 0, 0, canvas.width, canvas.height);
  return contentOf(await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.7 }));
}

function costs({ child: index }) {
  const child = need(family.children[index], 'NotFound');
  const number = Date.now(); // pressing again sends the same request
  const account = need(family.iban, 'NoIban').slice(-4);
  return [
    child.rights
      .filter((one) => usable(one) && !atTill(of(one)))
      .map((right) =>
        card(
          `${of(right).offer.title}: ${child.name}`,
          el(
            'p',
            say(
              `You have ${euro(right.left)} left. We pay to your account that ends in ${account}.`,
              `U hebt nog ${euro(right.left)}. Wij betalen op uw rekening die eindigt op ${account}.`,
            ),
          ),
          form(
            [
              choice(say('What did you pay for?', 'Waarvoor hebt u betaald?'), 'expense', EXPENSES),
              amountInput(of(right), 'amount'),
              input(say('Date on the bill', 'Datum op de rekening'), 'date', {
                type: 'date',
                value: isoDay(),
                max: isoDay(),
              }),
              of(right).offer.form === 'BILLS' &&
                input(say('Photo of the bill', 'Foto van de rekening'), 'photo', { type: 'file', accept: 'image/*' }),
            ],
            [
              say('Send', 'Verstuur'),
              async ({ amount, photo, ...bill }) => {
                const pass = await signPass(await keyOf(right), {
                  scheme: right.owner.scheme,
                  submitter: town.office,
                  upTo: toCents(amount),
                  number,
                });
                await ask('claimCosts', { ...bill, pass, photo: photo ? await shrunk(photo) : '' });
                await town.redraw(say('We have your request.', 'Wij hebben uw aanvraag.'), 'holder/spent');
              },
            ],
          ),
        ),
      ),
    home(),
  ];
}

async function spent() {
  const { claims } = await ask('myRequests');
  const all = family.children.flatMap((child) =>
    child.rights
      .filter((one) => atTill(of(one)))
      .flatMap((right) => right.spent.map((one) => ({ ...one, child, right }))),
  );
  return [
    claims.length > 0 &&
      card(
        say('Your requests', 'Uw aanvragen'),
        lines(claims.reverse().map(claimLine)),
        row(go('holder/help', say('Do you disagree? Ask a person', 'Niet mee eens? Vraag het een medewerker'))),
      ),
    card(
      say('Payments', 'Betalingen'),
      lines(
        all
          .sort((a, b) => b.at.localeCompare(a.at))
          .map((one) => [
            between(
              [one.shop, el('small', `${one.child.name}, ${moment(one.at)}`)],
              el('b', units(of(one.right), one.amount)),
            ),
            one.refunded > 0 && tag('good', `${units(of(one.right), one.refunded)} ${say('back', 'terug')}`),
          ]),
      ),
    ),
  ];
}

const help = async () => [
  await helpCard(),
  card(
    say('Another phone', 'Een andere telefoon'),
    el(
      'p',
      say(
        'Enter a code on your new phone. This phone then stops working. Lost your phone? Call us.',
        'Vul op uw nieuwe telefoon een code in. Deze telefoon werkt daarna niet meer. Telefoon kwijt? Bel ons.',
      ),
    ),
    buttons([
      say('Show the code', 'Toon de code'),
      async () => {
        const code = await ask('movingCode');
        return el(
          'div.centre',
          await qr(`${location.origin}${location.pathname}#/holder?code=${code}`),
          showCode(code),
          note('warn', say('Never give this code to another person.', 'Geef deze code nooit aan een ander.')),
        );
      },
    ]),
  ),
];

const shops = async () =>
  Object.entries(await ask('places')).map(([scheme, places]) =>
    card(titleOf({ name: scheme }), lines(places.map((one) => between(one.name, el('span.soft', TRADES[one.trade]))))),
  );

export const views = {
  '': { tab: say('Credit', 'Tegoed'), title: say('What is left', 'Dit hebt u nog'), draw: credit },
  shops: { tab: say('Where', 'Waar'), title: say('Where you can pay', 'Hier kunt u betalen'), draw: shops },
  spent: { tab: say('Spent', 'Uitgegeven'), title: say('What you spent', 'Dit hebt u uitgegeven'), draw: spent },
  help: { tab: say('Help', 'Hulp'), title: say('Help', 'Hulp'), draw: help },
  pay: { title: say('Pay', 'Betalen'), draw: pay },
  costs: { title: say('Ask costs back', 'Kosten terugvragen'), draw: costs },
};
