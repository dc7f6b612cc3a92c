// The till of a shop, pool or school. Its key follows from the shop's code, so a shop can have several tills.
import { accountOf, toHex } from '../tallystick.js';
import { card, el, fill, lines, live, note, output, refresh, session, table } from '../parts.js';
import {
  PASS_LIFETIME,
  amountInput,
  area,
  ask,
  askQuickly,
  between,
  button,
  buttons,
  change,
  choice,
  codeKey,
  contentOf,
  counted,
  day,
  euro,
  explain,
  fold,
  form,
  fromBase64,
  go,
  helpCard,
  input,
  isAway,
  isoDay,
  moment,
  need,
  newCode,
  ownKey,
  pause,
  remembered,
  row,
  schemeOf,
  showCode,
  signPass,
  step,
  stored,
  tag,
  tick,
  tidyCode,
  titleOf,
  toUnits,
  town,
  units,
  useKey,
} from './kit.js';
import { OFFLINE, catchUp, forget, install, save, scanOffline, send, unsent } from './outbox.js';
import { REASONS, TRADES, say } from './texts.js';

export let name = say('Till', 'Kassa');
let shop;

const running = () =>
  shop.schemes.filter((one) => one.admission === 'ADMITTED' && !schemeOf(one.scheme).ended).map((one) => one.scheme);
const background = () => shop?.known && shop.id === session.client.account && catchUp(running());
setInterval(background, 3_000);
install().catch(() => {}); // the till works without it, until the page is closed

export async function start(code) {
  const key = code && (await codeKey(tidyCode(code)));
  if (key) localStorage[stored('till')] = sessionStorage[stored('till')] = key.account;
  await useKey(
    await ownKey(`till ${sessionStorage[stored('till')] ?? localStorage[stored('till')]}`, key ? () => key : undefined),
  );
}

export async function gate() {
  shop = await remembered('myShop');
  name = shop?.business.name ?? name;
  background();
  if (!shop) return { title: say('Take part', 'Meedoen'), draw: register };
  if (!shop.known) {
    return {
      title: say('You are registered', 'U bent aangemeld'),
      draw: () =>
        card(
          null,
          el(
            'p.lead',
            say(
              'The town will look at your registration. After that your till is on this page.',
              'De gemeente bekijkt uw aanmelding. Daarna staat uw kassa op deze pagina.',
            ),
          ),
          buttons([say('Look again', 'Kijk opnieuw'), () => town.redraw()]),
        ),
    };
  }
}

function register() {
  const code = newCode('W');
  return [
    card(
      say('Register your shop, pool or school', 'Meld uw winkel, zwembad of school aan'),
      form(
        [
          input(say('Name', 'Naam'), 'name', { maxlength: 70, autocomplete: 'organization' }),
          input('IBAN', 'iban'),
          choice(say('What do you offer?', 'Wat biedt u aan?'), 'trade', TRADES),
          note(
            'warn',
            say(
              'This is your shop code. It opens your till on any device. Keep it secret.',
              'Dit is uw winkelcode. Hiermee opent u uw kassa op elk apparaat. Houd hem geheim.',
            ),
            showCode(code),
          ),
          tick(say('I have written down the code', 'Ik heb de code opgeschreven'), 'noted', { required: true }),
        ],
        [say('Register', 'Meld aan'), (values) => start(code).then(() => change('register', values, null))],
      ),
    ),
    card(
      say('Already registered?', 'Al aangemeld?'),
      form(input(say('Your shop code', 'Uw winkelcode'), 'code'), [
        say('Open the till', 'Open de kassa'),
        async (typed) => {
          await start(typed.code);
          need(await ask('myShop'), 'UnknownCode');
          await town.redraw();
        },
      ]),
    ),
  ];
}

/** The passes in a phone's QR code. */
async function passesIn(text) {
  const [, number, until, ...parts] = text.split('|');
  need(Math.abs(until - PASS_LIFETIME - Date.now()) < 600_000, 'StatementRejected');
  return Promise.all(
    parts
      .map((one) => one.split(','))
      .filter(([scheme]) => schemeOf({ name: scheme }))
      .map(async ([schemeName, upTo, signed]) => {
        const [scheme, hex] = [{ name: schemeName }, toHex(fromBase64(signed))];
        const key = `ed25519:${hex.slice(0, 64)}`;
        const statement = { scheme, upTo: Number(upTo), number, validUntil: new Date(Number(until)).toISOString() };
        return {
          scheme,
          key,
          pass: {
            ledger: town.chainId,
            contract: 'entitlement',
            statement,
            signer: await accountOf(key),
            signatures: [`${key}:${hex.slice(64)}`],
          },
        };
      }),
  );
}

const keysOf = (code) =>
  Promise.all(
    town.schemes
      .toSorted((a, b) => b.terms.until.localeCompare(a.terms.until))
      .slice(0, 20)
      .map(async ({ scheme }) => {
        const secret = await codeKey(code, scheme.name);
        return { scheme, key: secret.publicKey, secret };
      }),
  );

/** What is possible with a QR code, a phone's digits, a card or a coupon: one entry for each scheme. */
async function read(text) {
  const code = tidyCode(text);
  if (/^\d{8}$/.test(code))
    return askQuickly('scanDigits', { code }).then(
      (all) => all.map((one) => ({ ...one, digits: code })),
      (error) => need(!isAway(error), 'NeedsConnection') && Promise.reject(error),
    );
  const presented = /^TS1(\|\d{1,15}){2}(\|[\w/-]+,\d{1,9},[A-Za-z\d+/]{128})+$/.test(text)
    ? await passesIn(text)
    : await keysOf(need(/^[BP]\w{19}$/.test(code), 'UnknownCode') && code);
  const withPin = code[0] === 'P';
  const possible = await askQuickly('scan', {
    keys: presented.map(({ scheme, key }) => ({ scheme, key })),
    withPin,
  }).catch((error) =>
    isAway(error) ? need(!withPin, 'NeedsConnection') && scanOffline(presented) : Promise.reject(error),
  );
  return possible.map((one) => ({
    ...presented.find(({ scheme }) => scheme.name === one.scheme.name),
    ...one,
    withPin,
  }));
}

/** The holder's signed consent. A coupon's has the number 0, so that it works once. */
async function consent({ scheme, card: account, pass, secret, key, withPin, digits }, amount, pin, hint) {
  if (pass && amount <= pass.statement.upTo) return pass;
  if (secret) {
    const signed = await signPass(
      secret,
      { scheme, submitter: shop.id, upTo: amount, number: withPin ? Date.now() : 0 },
      account,
    );
    if (withPin) signed.signatures.push(await ask('checkPin', { key, pass: signed.statement, pin }));
    return signed;
  }
  fill(
    hint,
    note('warn', say('Ask the customer to confirm on the phone.', 'Vraag de klant om op de telefoon te bevestigen.')),
  );
  for (const end = Date.now() + 120_000; Date.now() < end && hint.isConnected; await pause(400)) {
    const answer = await ask('askHolder', { card: { scheme, account }, seen: digits ?? pass.statement.number, amount });
    if (answer) return answer;
  }
  return need(false, 'HolderDeclined');
}

const redeem = (pass, amount, at = Date.now()) => ({
  pass,
  product: { name: shop.business.trade },
  amount,
  soldAt: new Date(at).toISOString(),
});

function charge(option, first, done) {
  const [of, hint] = [schemeOf(option.scheme), output()];
  if (option.reason) return card(of.offer.title, explain(option));
  const field = amountInput(of, 'amount', counted(of) ? 1 : null);
  field.lastChild.autofocus = first;
  return card(
    null,
    between(
      [el('h2', of.offer.title)],
      el('div', el('small', say('At most', 'Hooguit')), el('span.figure', units(of, option.units))),
    ),
    option.offline &&
      note(
        'warn',
        say(
          'No connection: the till cannot see what is left.',
          'Geen verbinding: de kassa ziet niet hoeveel er over is.',
        ),
      ),
    form(
      [
        field,
        option.withPin &&
          input(say('PIN, typed by the customer', 'Pincode, de klant typt zelf'), 'pin', {
            type: 'password',
            inputmode: 'numeric',
            pattern: '\\d{4}',
          }),
      ],
      [
        say('Charge', 'Reken af'),
        async (values) => {
          const [amount, most] = [toUnits(of, values.amount), units(of, option.units)];
          if (amount > option.units)
            return note(
              'bad',
              say(
                `At most ${most} is possible. The customer can pay the rest in another way.`,
                `Hooguit ${most} kan. De klant kan de rest zelf bijbetalen.`,
              ),
            );
          need(amount >= of.terms.smallest, 'TooSmall');
          const sale = save(redeem(await consent(option, amount, values.pin, hint).finally(() => fill(hint)), amount));
          const outcome = !option.offline && (await Promise.race([send(sale), pause(6_000)]));
          if (outcome?.reason) {
            forget(sale);
            throw outcome;
          }
          done(
            outcome
              ? note('good', el('h2', `${say('Paid', 'Betaald')}: ${units(of, amount)}`))
              : note(
                  'warn',
                  el('h2', `${say('Saved', 'Bewaard')}: ${units(of, amount)}`),
                  option.offline
                    ? say(
                        'The till sends this when the connection is back.',
                        'De kassa verstuurt dit als er weer verbinding is.',
                      )
                    : say(
                        'No answer yet. Do not charge again: the till keeps trying. Hand over the goods only when the sale has left the list below.',
                        'Nog geen antwoord. Reken niet opnieuw af: de kassa blijft het proberen. Geef de spullen pas mee als de verkoop uit de lijst hieronder weg is.',
                      ),
                ),
          );
        },
      ],
    ),
    hint,
  );
}

/** The text of the first QR code that the camera sees within a minute. */
async function film(place) {
  const stream = await navigator.mediaDevices
    .getUserMedia({ video: { facingMode: 'environment', height: 720 } })
    .catch(() => need(false, 'NoCamera'));
  const video = Object.assign(el('video', { 'aria-label': 'Camera' }), {
    srcObject: stream,
    muted: true,
    playsInline: true,
  });
  const frame = new OffscreenCanvas(640, 640).getContext('2d', { willReadFrequently: true });
  const byServer = async () => {
    const side = Math.min(video.videoWidth, video.videoHeight);
    frame.drawImage(video, (video.videoWidth - side) / 2, (video.videoHeight - side) / 2, side, side, 0, 0, 640, 640);
    const grey = frame
      .getImageData(0, 0, 640, 640)
      .data.filter((_, i) => i % 4 === 1)
      .map((value) => value & 0xf0);
    return askQuickly('readQr', {
      frame: await contentOf(
        await new Response(new Blob([grey]).stream().pipeThrough(new CompressionStream('gzip'))).blob(),
      ),
    });
  };
  try {
    await fill(place, video).firstChild.play();
    const detector =
      (await globalThis.BarcodeDetector?.getSupportedFormats())?.includes('qr_code') &&
      new BarcodeDetector({ formats: ['qr_code'] });
    for (const end = Date.now() + 60_000; video.isConnected && Date.now() < end; await pause(150)) {
      const text = detector ? (await detector.detect(video))[0]?.rawValue : await byServer();
      if (text) return text;
    }
    return need(false, 'NoCamera');
  } finally {
    stream.getTracks().forEach((track) => track.stop());
  }
}

function unsentLine(sale) {
  const { soldAt, amount, pass } = sale.call;
  const what = [
    titleOf(pass.statement.scheme),
    units(schemeOf(pass.statement.scheme), amount),
    sale.code,
    moment(soldAt),
  ]
    .filter(Boolean)
    .join(', ');
  return [
    el('p', what),
    !sale.reason
      ? tag('warn', say('Waits', 'Wacht'))
      : [
          explain(sale),
          buttons(
            [
              say('Try again', 'Probeer opnieuw'),
              async () =>
                (await send(sale)) === 'paid'
                  ? town.redraw(`${say('Paid', 'Betaald')}: ${what}`)
                  : say('Still not booked.', 'Nog steeds niet geboekt.'),
            ],
            [
              say('Report to the town', 'Meld aan de gemeente'),
              async () => {
                await ask('askQuestion', {
                  text: `${say('Sale not booked', 'Verkoop niet geboekt')}: ${what} (${pass.signer.slice(0, 12)}). ${REASONS[sale.reason] ?? sale.reason}`,
                });
                forget(sale);
                await town.redraw(
                  say('Reported. The answer will be under Help.', 'Gemeld. Het antwoord komt bij Hulp.'),
                );
              },
            ],
          ),
        ],
  ];
}

const unsentCard = () =>
  live(
    async () => unsent().length > 0 && card(say('Not booked yet', 'Nog niet geboekt'), lines(unsent().map(unsentLine))),
  );

async function scan() {
  const [region, last] = [el('div'), output()];
  const found = async (text) => {
    fill(last);
    region.querySelector('[name=code]').select(); // after a refusal the next scan replaces it
    step(
      region,
      (await read(text.trim())).map((option, i) => charge(option, i === 0, next)),
      row(el('button', { onclick: () => next() }, say('Next customer', 'Volgende klant'))),
    );
  };
  function next(message) {
    const camera = output();
    fill(last, message);
    step(
      region,
      card(
        null,
        row(button(say('Scan with the camera', 'Scan met de camera'), camera, async () => found(await film(camera)))),
        camera,
        form(
          input(
            [
              say('Or enter the code', 'Of vul de code in'),
              el(
                'small',
                say(
                  'The 8 digits on the phone, or the code on a card or coupon',
                  'De 8 cijfers op de telefoon, of de code op een pas of bon',
                ),
              ),
            ],
            'code',
            { autofocus: true, spellcheck: 'false' },
          ),
          [say('Continue', 'Verder'), ({ code }) => found(code)],
        ),
      ),
    );
    refresh();
  }
  next();
  return [
    last,
    region,
    await unsentCard(),
    el(
      'small',
      say(
        `No connection? QR codes and coupons work for another half hour, up to ${euro(OFFLINE.sale)} a customer and ${euro(OFFLINE.all)} in all. That is the most that this till can lose.`,
        `Geen verbinding? QR-codes en bonnen werken nog een half uur, tot ${euro(OFFLINE.sale)} per klant en ${euro(OFFLINE.all)} in totaal. Meer kan deze kassa niet mislopen.`,
      ),
    ),
  ];
}

async function sales({ skip = 0 }) {
  const all = await ask('mySales', { skip: Number(skip) });
  return card(
    null,
    lines(
      all.map(({ card: account, number, purchase, at, refunded }) => {
        const of = schemeOf(purchase.scheme);
        return [
          between([of.offer.title, el('small', moment(at))], el('b', units(of, purchase.amount))),
          refunded > 0 && tag('warn', `${units(of, refunded)} ${say('refunded', 'teruggegeven')}`),
          refunded < purchase.amount &&
            fold(
              say('Refund', 'Teruggeven'),
              form(amountInput(of, 'amount', purchase.amount - refunded), [
                say('Give back', 'Geef terug'),
                async ({ amount }) => {
                  await session.client.call('entitlement', 'Refund', {
                    payment: { card: account, number },
                    amount: need(toUnits(of, amount), 'TooSmall'),
                  });
                  await town.redraw(
                    say(
                      'The customer has it back as credit. Give no cash.',
                      'De klant heeft het terug als tegoed. Geef geen contant geld.',
                    ),
                  );
                },
              ]),
            ),
        ];
      }),
    ),
    all.length === 50 && row(go(`till/sales?skip=${Number(skip) + 50}`, say('Earlier', 'Eerder'))),
  );
}

/** One line of a paper list. The ledger decides, since the scheme may have ended after that day. */
async function enter(line, date) {
  const [, code, typed] = need(/^((?:\w[\s-]*){20})(?:[\s;€]+(\d{1,6}(?:[.,]\d{1,2})?))?$/.exec(line), 'UnknownCode');
  const [option] = await read(need(/^b/i.test(code), 'UnknownCode') && code);
  const amount = counted(schemeOf(option.scheme)) ? 1 : toUnits(schemeOf(option.scheme), need(typed, 'TooSmall'));
  const noon = Date.parse(`${date}T10:00Z`) + Math.floor(Math.random() * 3_600_000); // unlike that of any other entry
  const sale = save(redeem(await consent(option, amount), amount, Math.min(noon, Date.now())), code);
  const outcome = await Promise.race([send(sale), pause(6_000)]);
  if (outcome?.reason === 'AlreadyBooked') {
    forget(sale);
    return note(
      'warn',
      say('You were paid for this coupon before: ', 'Deze bon is al aan u betaald: '),
      day(outcome.revert.value.at),
    );
  }
  return outcome?.reason
    ? explain(outcome)
    : outcome
      ? tag('good', say('Paid', 'Betaald'))
      : tag('warn', say('Waits', 'Wacht'));
}

const paper = () =>
  card(
    null,
    el(
      'p',
      say(
        'Did you take coupons without the till? Enter them within a week.',
        'Hebt u bonnen aangenomen zonder kassa? Voer ze binnen een week in.',
      ),
    ),
    form(
      [
        input(say('Day of the sales', 'Dag van de verkoop'), 'date', { type: 'date', value: isoDay(), max: isoDay() }),
        area(
          [
            say('One code on each line', 'Eén code per regel'),
            el(
              'small',
              say('For a coupon in euros, put the amount after it.', 'Zet bij een bon in euro’s het bedrag erachter.'),
            ),
          ],
          'codes',
          '',
          10_000,
        ),
      ],
      [
        say('Enter', 'Voer in'),
        async ({ date, codes }) => {
          const results = [];
          for (const line of codes
            .split('\n')
            .map((one) => one.trim())
            .filter(Boolean))
            results.push([el('code', line), ' ', await enter(line, date).catch(explain)]);
          return lines(results);
        },
      ],
    ),
  );

async function money() {
  const payouts = await ask('myPayouts');
  const states = {
    ORDERED: ['warn', say('On its way', 'Onderweg')],
    DEBITED: ['good', say('Paid', 'Betaald')],
    RETURNED: ['bad', say('Came back: call us', 'Retour: bel ons')],
  };
  const [today, title] = [new Date(), say('Payouts', 'Uitbetalingen')];
  const next = day(new Date(today.getFullYear(), today.getMonth() + (today.getDate() > 5 ? 1 : 0), 5, 12));
  return [
    card(
      say('Still to come', 'Dit krijgt u nog'),
      lines(
        shop.schemes.map((one) =>
          between(
            [
              titleOf(one.scheme),
              ' ',
              one.admission !== 'ADMITTED' && tag('warn', say('Not admitted', 'Niet toegelaten')),
            ],
            el('span.figure', euro(one.due)),
          ),
        ),
      ),
      el(
        'p.soft',
        say(
          `The town pays each month, next by ${next}, to ${shop.business.iban}. Refunds are taken off.`,
          `De gemeente betaalt elke maand, de volgende keer uiterlijk ${next}, op ${shop.business.iban}. Wat u teruggaf gaat eraf.`,
        ),
      ),
    ),
    payouts.length > 0 &&
      card(
        title,
        table(
          title,
          [say('Date', 'Datum'), say('Scheme', 'Regeling'), say('Amount', 'Bedrag'), 'Status'],
          payouts.map((one) => [
            day(one.execution),
            titleOf(one.scheme),
            euro(one.cents),
            tag(...states[one.settlement]),
          ]),
        ),
      ),
  ];
}

export const views = {
  '': { tab: say('Till', 'Kassa'), title: say('Till', 'Kassa'), draw: scan },
  sales: { tab: say('Sales', 'Verkopen'), title: say('Sales and refunds', 'Verkopen en teruggeven'), draw: sales },
  paper: { tab: say('Paper', 'Papier'), title: say('Enter a paper list', 'Papieren lijst invoeren'), draw: paper },
  money: { tab: say('Money', 'Geld'), title: say('Your money', 'Uw geld'), draw: money },
  help: { tab: say('Help', 'Hulp'), title: say('Help', 'Hulp'), draw: helpCard },
};
