// The officer's desk: schemes, lists, requests, shops and payouts. Families are in families.js.
import { card, download, el, facts, fill, lines, link, note, output, short, table } from '../parts.js';
import {
  MONEY,
  area,
  ask,
  between,
  buttons,
  change,
  choice,
  contentOf,
  day,
  euro,
  explain,
  fold,
  form,
  fromBase64,
  go,
  input,
  isoDay,
  joined,
  lastDay,
  moment,
  need,
  pause,
  row,
  schemeOf,
  sum,
  tag,
  tick,
  titleOf,
  toCents,
  toUnits,
  town,
  units,
} from './kit.js';
import { accountForm, erased, families, family, letters } from './families.js';
import { ADVICE, EXPENSES, REASONS, TRADES, say } from './texts.js';

export { signIn as start } from './kit.js';
export const name = say('Office', 'Kantoor');

function inWords(offer, first, last) {
  const [young, older] = [offer.amount, offer.olderAmount].map((one) => units({ offer }, one));
  const amount =
    young === older ? young : say(`${young} (from the age of 12: ${older})`, `${young} (vanaf 12 jaar: ${older})`);
  const purpose =
    {
      BILLS: say('school costs, against a bill', 'schoolkosten, met een rekening'),
      ON_REQUEST: say('school costs, without a bill', 'schoolkosten, zonder rekening'),
    }[offer.form] ??
    (joined(offer.trades.map((one) => TRADES[one])) || '…');
  return (
    say(
      `Each child aged ${offer.minAge} to ${offer.maxAge} in a family with up to ${offer.fullIncome}% of social assistance gets ${amount} for ${purpose}, from ${first} until ${last}.`,
      `Elk kind van ${offer.minAge} tot en met ${offer.maxAge} jaar in een gezin met hooguit ${offer.fullIncome}% van de bijstandsnorm krijgt ${amount} voor ${purpose}, van ${first} tot en met ${last}.`,
    ) +
    (offer.maxIncome > offer.fullIncome
      ? say(` Up to ${offer.maxIncome}% this falls to half.`, ` Tot ${offer.maxIncome}% loopt dit af naar de helft.`)
      : '')
  );
}

function schemeCard({ scheme, granted, paid, refunded, reserved, left, lapsed }) {
  const of = schemeOf(scheme);
  const set = (state) => () => change('setState', { scheme, state });
  const active = of.state === 'ACTIVE';
  return el(
    'section.sums',
    between(
      el('h2', of.offer.title),
      of.ended
        ? tag('bad', say('Ended', 'Afgelopen'))
        : active
          ? tag('good', say('Running', 'Loopt'))
          : tag('warn', say('Stopped', 'Stilgezet')),
    ),
    el('progress', { value: paid - refunded, max: granted || 1, 'aria-label': say('Spent', 'Besteed') }),
    facts(
      ['Budget', euro(of.terms.total * of.terms.cents)],
      [say('Granted', 'Toegekend'), euro(granted)],
      [say('Spent', 'Besteed'), euro(paid - refunded)],
      [say('Requested', 'Aangevraagd'), euro(reserved)],
      [
        of.ended ? say('Lapsed', 'Vervallen') : say('Lapses if unused', 'Vervalt zonder gebruik'),
        el('b', euro(left + lapsed)),
      ],
    ),
    el('p', el('small', inWords(of.offer, day(of.terms.from), lastDay(of)))),
    !of.ended && [
      row(go(`office/list?scheme=${scheme.name}`, say('Upload a list', 'Lijst inlezen'), true)),
      fold(
        active ? say('Stop', 'Stoppen') : say('Resume or end', 'Hervatten of beëindigen'),
        buttons(active ? [say('Stop for now', 'Zet stil'), set('PAUSED')] : [say('Resume', 'Hervat'), set('ACTIVE')]),
        !active &&
          form(
            tick(
              say(
                'Shops have entered all sales, and the rest may lapse',
                'Winkels hebben alles ingevoerd en de rest mag vervallen',
              ),
              'sure',
              { required: true },
            ),
            [say('End for good', 'Beëindig voorgoed'), set('CLOSED')],
          ),
      ),
    ],
  );
}

async function schemes() {
  const [totals, inbox, all] = await Promise.all(['totals', 'inbox', 'shops'].map((one) => ask(one)));
  const waiting = [
    ['inbox', say('requests', 'aanvragen'), inbox.claims],
    ['inbox', say('questions', 'vragen'), inbox.questions],
    ['shops', say('new shops', 'nieuwe winkels'), all.filter((one) => !one.known)],
  ]
    .filter(([, , items]) => items.length)
    .map(([path, text, items], i) => [i > 0 && ', ', link(`office/${path}`, `${text} (${items.length})`)]);
  return [
    waiting.length > 0 && note('warn', say('Waiting for you: ', 'Dit wacht op u: '), waiting),
    el('div.tiles', totals.map(schemeCard)),
    row(go('office/new', say('New scheme', 'Nieuwe regeling'))),
  ];
}

function newScheme() {
  const whole = (label, field, value) => input(label, field, { type: 'number', min: 0, max: 999, value });
  const pair = (...fields) => el('div.pair', fields);
  const sentence = el('p.lead');
  const price = input(
    say('A provider gets for one visit, in euros', 'Een aanbieder krijgt per keer, in euro’s'),
    'price',
    { ...MONEY, value: 5 },
  );
  const where = el(
    'fieldset',
    el('legend', say('For what, and at which shops', 'Waarvoor, en bij welke winkels')),
    pair(Object.entries(TRADES).map(([trade, text]) => tick(text, trade))),
    tick(say('Admit the shops that we know at once', 'Laat bekende winkels meteen toe'), 'admitKnown', {
      checked: true,
    }),
  );
  const request = (values) => ({
    first: values.first,
    last: values.last,
    budget: toCents(values.budget),
    price: toCents(values.price),
    admitKnown: 'admitKnown' in values,
    offer: {
      title: values.title.trim(),
      form: values.form,
      trades: Object.keys(TRADES).filter((trade) => trade in values),
      ...Object.fromEntries(
        ['amount', 'olderAmount'].map((field) => [
          field,
          Math.floor(toUnits({ offer: values }, values[field] || values.amount)) || 0,
        ]),
      ),
      ...Object.fromEntries(
        ['minAge', 'maxAge', 'fullIncome', 'maxIncome'].map((field) => [field, Number(values[field])]),
      ),
    },
  });
  const fields = form(
    [
      input(say('Name', 'Naam'), 'title', { maxlength: 40 }),
      choice(say('Kind', 'Soort'), 'form', {
        BUDGET: say('Euros to spend in shops', 'Euro’s voor in de winkel'),
        USES: say('A number of visits', 'Een aantal keer toegang'),
        BILLS: say('School costs, with a bill', 'Schoolkosten, met rekening'),
        ON_REQUEST: say('School costs, with spot checks', 'Schoolkosten, met steekproef'),
      }),
      pair(
        input(say('For each child', 'Per kind'), 'amount', { ...MONEY, value: 100 }),
        input(say('From 12, if different', 'Vanaf 12 jaar, als anders'), 'olderAmount', { ...MONEY, required: false }),
      ),
      price,
      pair(
        whole(say('From age', 'Vanaf leeftijd'), 'minAge', 0),
        whole(say('Up to age', 'Tot en met leeftijd'), 'maxAge', 17),
      ),
      pair(
        whole(say('In full up to income (%)', 'Volledig tot inkomen (%)'), 'fullIncome', 120),
        whole(say('In part up to income (%)', 'Deels tot inkomen (%)'), 'maxIncome', 120),
      ),
      where,
      pair(
        input(say('First day', 'Eerste dag'), 'first', { type: 'date', value: isoDay() }),
        input(say('Last day', 'Laatste dag'), 'last', { type: 'date', value: isoDay(Date.now() + 364 * 86_400_000) }),
      ),
      input(say('Budget in euros', 'Budget in euro’s'), 'budget', { ...MONEY, value: 50_000 }),
      note(
        'good',
        sentence,
        say('These rules cannot be changed afterwards.', 'Deze regels kunt u later niet meer veranderen.'),
      ),
    ],
    [
      say('Start the scheme', 'Start de regeling'),
      async (values) =>
        town.redraw(
          say('The scheme has started.', 'De regeling is gestart.'),
          `office/list?scheme=${(await ask('createScheme', request(values))).name}`,
        ),
    ],
  );
  fields.oninput = () => {
    const kind = fields.querySelector('select').value;
    price.hidden = kind !== 'USES';
    where.hidden = where.disabled = price.hidden && kind !== 'BUDGET';
    const { offer, first, last } = request(Object.fromEntries(new FormData(fields.firstChild)));
    fill(sentence, inWords(offer, ...[first, last].map((one) => (Date.parse(one) ? day(one) : '…'))));
  };
  fields.oninput();
  return el('section.sheet', fields);
}

async function forecast(request) {
  const plan = await ask('previewList', request);
  const bar = el('progress', { max: 100, value: 0, hidden: true, 'aria-label': say('Progress', 'Voortgang') });
  const notices = ['FewerChildren', 'MissingChild', 'Updated', 'NewIban', 'OldIban'];
  const title = say(`Look at these lines (${plan.remarkCount})`, `Kijk naar deze regels (${plan.remarkCount})`);
  const run = async () => {
    await ask('importList', request);
    for (let progress = { running: true }; progress.running; need(!progress.problem, progress.problem)) {
      progress = await pause(500).then(() => ask('importProgress'));
      Object.assign(bar, { hidden: false, value: progress.percent });
    }
    await town.redraw(
      [
        say('The list is done. ', 'De lijst is verwerkt. '),
        link('office/letters', say('Print the letters', 'Druk de brieven af')),
      ],
      'office/',
    );
  };
  return [
    el('h3', say('This will happen. Nothing has changed yet.', 'Dit gaat er gebeuren. Er is nog niets veranderd.')),
    facts(
      [say('Children who get it now', 'Kinderen die het nu krijgen'), el('b', plan.grants)],
      [say('Together', 'Samen'), el('b', euro(plan.cents))],
      [say('Children who have it already', 'Kinderen die het al hebben'), plan.alreadyIssued],
      [say('New families', 'Nieuwe gezinnen'), plan.newFamilies],
    ),
    plan.remarkCount > 0 && [
      el('h3', title),
      table(
        title,
        [say('Line', 'Regel'), say('Name', 'Naam'), say('What', 'Wat'), say('Result', 'Gevolg')],
        plan.remarks.map((one) => [
          one.line,
          one.name,
          REASONS[one.kind],
          notices.includes(one.kind) ? tag('warn', say('Note', 'Let op')) : tag('bad', say('Left out', 'Overgeslagen')),
        ]),
      ),
    ],
    plan.fitsBudget ? form(bar, [say('Grant', 'Ken toe'), run]) : explain({ reason: 'SoldOut' }),
  ];
}

function list(parameters) {
  const [{ scheme, offer }, result] = [need(schemeOf({ name: parameters.scheme }), 'NotFound'), output()];
  const preview = async (file) => {
    fill(fill(result), await forecast({ scheme, file: await contentOf(file) }));
  };
  return card(
    offer.title,
    el(
      'p',
      say('A CSV file with one line for each child, like ', 'Een CSV-bestand met één regel per kind, zoals '),
      el('a', { href: 'example.csv', download: '' }, say('this example', 'dit voorbeeld')),
      say(
        ', which has mistakes on purpose. The same list twice does no harm.',
        ', waar expres fouten in staan. Twee keer dezelfde lijst kan geen kwaad.',
      ),
    ),
    form(
      input(say('List', 'Lijst'), 'file', {
        type: 'file',
        accept: '.csv,.txt',
        required: false,
        onchange: () => fill(result),
      }),
      [say('Check the list', 'Controleer de lijst'), ({ file }) => preview(file)],
      [say('Try the example', 'Probeer het voorbeeld'), async () => preview(await (await fetch('example.csv')).blob())],
    ),
    result,
  );
}

function claimCard({ id, claim, child, amount }) {
  const advised = ['MEETS_RULES', 'SPOT_CHECK', 'PAID_AUTOMATICALLY'].includes(claim.advice);
  const decide = (approved) => [
    approved ? say('Approve', 'Keur goed') : say('Decline', 'Wijs af'),
    ({ reason }) =>
      approved !== advised && reason === ADVICE[claim.advice]
        ? note(
            'warn',
            say(
              'You differ from the advice. Write your own reason first.',
              'U wijkt af van het advies. Schrijf eerst uw eigen reden.',
            ),
          )
        : change('decide', { id, approved, reason }),
  ];
  const photo = async () => {
    const image = await createImageBitmap(new Blob([fromBase64(await ask('photo', { id }))])).catch(() =>
      need(false, 'BadPhoto'),
    );
    const canvas = el('canvas.photo', {
      width: image.width,
      height: image.height,
      role: 'img',
      'aria-label': say('Photo of the bill', 'Foto van de rekening'),
    });
    canvas.getContext('2d').drawImage(image, 0, 0);
    return canvas;
  };
  return card(
    `${EXPENSES[claim.expense]}: ${euro(amount)}`,
    el('p', link(`office/family?id=${claim.family}`, child), `, ${day(claim.date)}`),
    claim.photo && buttons([say('Show the bill', 'Toon de rekening'), photo]),
    note(
      advised ? 'good' : 'warn',
      advised
        ? say(
            'The program advises: approve. It has not read the bill.',
            'Het programma adviseert: goedkeuren. Het heeft de rekening niet gelezen.',
          )
        : say('The program advises: decline.', 'Het programma adviseert: afwijzen.'),
    ),
    form(
      area(
        say('Reason, as the family will read it', 'Reden, zoals het gezin die leest'),
        'reason',
        ADVICE[claim.advice],
        500,
      ),
      decide(advised),
      decide(!advised),
    ),
  );
}

async function inbox() {
  const { claims, questions } = await ask('inbox');
  return claims.length + questions.length === 0
    ? card(null, say('Nothing waits for you.', 'Er wacht niets op u.'))
    : el(
        'div.halves',
        claims.map(claimCard),
        questions.map(({ id, at, name: from, fromFamily, question }) =>
          card(
            [say('Question from ', 'Vraag van '), fromFamily ? link(`office/family?id=${question.from}`, from) : from],
            el('small', moment(at)),
            el('p.lead', question.text),
            form(area(say('Your answer', 'Uw antwoord'), 'text'), [
              say('Send', 'Verstuur'),
              ({ text }) => change('answerQuestion', { id, text }),
            ]),
          ),
        ),
      );
}

const shops = async () =>
  el(
    'div.tiles',
    (await ask('shops')).map(({ id, business, known, schemes: all }) =>
      card(
        null,
        between(el('h2', business.name), !known && tag('warn', say('New', 'Nieuw'))),
        el('small', `${TRADES[business.trade]} · ${business.iban} · `, short(id)),
        lines(
          all
            .filter((one) => !schemeOf(one.scheme).ended)
            .map(({ scheme, admission }) => {
              const admitted = admission === 'ADMITTED';
              return [
                between(
                  titleOf(scheme),
                  admitted
                    ? tag('good', say('Takes part', 'Doet mee'))
                    : tag('warn', say('Not admitted', 'Niet toegelaten')),
                ),
                buttons([
                  admitted ? say('Suspend', 'Schors') : say('Admit', 'Laat toe'),
                  () => change('admit', { scheme, shop: id, admitted: !admitted }),
                ]),
              ];
            }),
        ),
        known
          ? fold(say('Change the bank account', 'Rekeningnummer wijzigen'), accountForm(id, business.iban))
          : fold(
              say('Turn down', 'Afwijzen'),
              buttons([say('Erase the registration', 'Wis de aanmelding'), () => change('turnDown', { shop: id })]),
            ),
      ),
    ),
  );

async function payouts() {
  const { period, begun, owed, periods } = await ask('payouts');
  const total =
    begun +
    sum(
      owed.filter((one) => !one.held),
      (one) => Math.max(0, one.cents),
    );
  const [due, files] = [
    say(`To pay in period ${period}`, `Te betalen in periode ${period}`),
    say('Payment files', 'Betaalbestanden'),
  ];
  const reconcile = async ({ file }) => {
    const { debited, returned, known, foreign, doubtful } = await ask('readStatement', { file: await contentOf(file) });
    await town.redraw([
      say(
        `Paid: ${debited}. Came back: ${returned}. Known already: ${known}. Not ours: ${foreign}.`,
        `Betaald: ${debited}. Retour: ${returned}. Al bekend: ${known}. Niet van ons: ${foreign}.`,
      ),
      doubtful.length > 0 &&
        note(
          'bad',
          say(
            'These are double or differ from the order. Ask the bank: ',
            'Deze zijn dubbel of anders dan de opdracht. Vraag het de bank: ',
          ),
          doubtful.join(', '),
        ),
    ]);
  };
  return [
    owed
      .filter((one) => one.suspended)
      .map((one) =>
        card(
          say(
            `${one.name} is suspended: ${euro(one.cents)} waits`,
            `${one.name} is geschorst: ${euro(one.cents)} wacht`,
          ),
          buttons([
            say('Admit again', 'Laat weer toe'),
            () => change('admit', { scheme: one.payee.scheme, shop: one.dossier, admitted: true }),
          ]),
        ),
      ),
    owed
      .filter((one) => one.held && one.name && !one.suspended)
      .map((one) =>
        card(
          say(`A payment to ${one.name} came back`, `Een betaling aan ${one.name} kwam retour`),
          el(
            'p',
            say(
              `${euro(one.cents)} waits until you have checked and saved the account.`,
              `${euro(one.cents)} wacht tot u het rekeningnummer hebt gecontroleerd en opgeslagen.`,
            ),
          ),
          accountForm(one.dossier, one.iban),
        ),
      ),
    el(
      'div.halves',
      card(
        due,
        el('p.figure', euro(total)),
        lines(
          owed
            .filter((one) => !one.held)
            .map((one) => between([one.name, el('small', titleOf(one.payee.scheme))], el('b', euro(one.cents)))),
        ),
        total > 0 &&
          form(
            el(
              'p.soft',
              say(
                'Shops expect their money by the 5th of each month.',
                'Winkels verwachten hun geld uiterlijk de 5e van elke maand.',
              ),
            ),
            [
              say('Close the period', 'Sluit de periode'),
              () =>
                change(
                  'closePeriod',
                  { period },
                  say(
                    'Download the payment file, and give it to the bank once.',
                    'Download het betaalbestand en geef het één keer aan de bank.',
                  ),
                ),
            ],
          ),
      ),
      el(
        'div',
        card(
          files,
          lines(
            periods.map((one) => [
              between(
                [`${say('Period', 'Periode')} ${one.period}`, el('small', day(one.execution))],
                el('b', euro(one.cents)),
              ),
              one.open
                ? tag('warn', say(`Not on a statement yet: ${one.open}`, `Nog niet op een afschrift: ${one.open}`))
                : tag('good', say('Done', 'Klaar')),
              ' ',
              one.returned > 0 && tag('bad', `${say('Came back', 'Retour')}: ${one.returned}`),
              one.open === one.transfers &&
                buttons([
                  'Download',
                  async () => download(`pain.001-${one.period}.xml`, await ask('paymentFile', { period: one.period })),
                ]),
            ]),
          ),
        ),
        card(
          say('The bank’s statement', 'Afschrift van de bank'),
          form(input(say('File (camt.053)', 'Bestand (camt.053)'), 'file', { type: 'file', accept: '.xml' }), [
            say('Read it', 'Lees in'),
            reconcile,
          ]),
        ),
      ),
    ),
  ];
}

const tab = (title, draw) => ({ tab: title, title, draw });
export const views = {
  '': tab(say('Schemes', 'Regelingen'), schemes),
  families: tab(say('Families', 'Gezinnen'), families),
  inbox: tab(say('Requests', 'Aanvragen'), inbox),
  shops: tab(say('Shops', 'Winkels'), shops),
  payouts: tab(say('Payouts', 'Betalen'), payouts),
  new: { title: say('New scheme', 'Nieuwe regeling'), draw: newScheme },
  list: { title: say('Upload a list', 'Lijst inlezen'), draw: list },
  family: { title: say('Family', 'Gezin'), draw: family },
  letters: { title: say('Letters', 'Brieven'), draw: letters },
  erased: { title: say('Erased data', 'Gewiste gegevens'), draw: erased },
};
