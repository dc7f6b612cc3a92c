// What the officer does for one family: letters, cards, coupons, corrections and erasure.
import { card, download, el, facts, lines, link, live, note, table } from '../parts.js';
import {
  amountInput,
  ask,
  atTill,
  between,
  buttons,
  change,
  choice,
  claimLine,
  codeKey,
  counted,
  day,
  fold,
  form,
  fromBase64,
  go,
  input,
  joined,
  lastDay,
  moment,
  need,
  newCode,
  qr,
  row,
  schemeOf,
  showCode,
  step,
  tag,
  tick,
  toUnits,
  town,
  units,
} from './kit.js';
import { REASONS, say } from './texts.js';

const CORRECTIONS = {
  MISTAKE: say('A mistake of ours', 'Een fout van ons'),
  REVIEW: say('A new decision', 'Een nieuw besluit'),
};
const HOLDERS = say({}, { municipality: 'gemeente', neighbour: 'buurgemeente' });
const of = (right) => schemeOf(right.owner.scheme);
const phoneTag = ({ activated }) =>
  activated ? tag('good', say('In use', 'In gebruik')) : tag('warn', say('Not yet', 'Nog niet'));
const printBar = (...more) =>
  el(
    'div.row.screen',
    el('button.primary', { onclick: () => print() }, say('Print, or save as PDF', 'Afdrukken of als PDF bewaren')),
    more,
  );

export const accountForm = (id, value) =>
  form(input('IBAN', 'iban', { value }), [say('Save', 'Sla op'), ({ iban }) => change('setAccount', { id, iban })]);

/** Shows paper in place of the page. */
const toPrint = (...paper) =>
  step(
    document.querySelector('main'),
    el('h1', say('Ready to print', 'Klaar om af te drukken')),
    printBar(el('button', { onclick: () => town.redraw() }, say('Back', 'Terug'))),
    paper,
  );

/** A search stays out of the address, and so out of the browser's history. */
export async function families() {
  const result = el('div');
  const find = async (search) => {
    const found = await ask('families', { search });
    return !found.length
      ? el('p', say('No family found.', 'Geen gezin gevonden.'))
      : [
          table(
            say('Families', 'Gezinnen'),
            [
              say('Name', 'Naam'),
              say('Client number', 'Klantnummer'),
              say('Address', 'Adres'),
              say('Phone', 'Telefoon'),
            ],
            found.map((one) => [link(`office/family?id=${one.id}`, one.name), one.number, one.address, phoneTag(one)]),
          ),
          found.length === 50 && el('small', say('These are the first 50.', 'Dit zijn de eerste 50.')),
        ];
  };
  step(result, await find(''));
  return [
    row(
      go('office/letters', say('Print letters', 'Brieven afdrukken')),
      go('office/erased', say('Erased data', 'Gewiste gegevens')),
    ),
    card(
      null,
      form(input(say('Name, address or client number', 'Naam, adres of klantnummer'), 'search', { required: false }), [
        say('Search', 'Zoek'),
        async ({ search }) => step(result, await find(search)),
      ]),
      result,
    ),
  ];
}

const letter = ({ household, code }) =>
  el(
    'section.sheet',
    el('b', say(`Municipality of ${town.name}`, `Gemeente ${town.name}`)),
    el(
      'address',
      [household.name, ...household.address.split(', ')].map((line) => el('div', line)),
    ),
    el('h2', say('There is credit for your children', 'Er staat tegoed klaar voor uw kinderen')),
    el('p', say(`Dear ${household.name},`, `Beste ${household.name},`)),
    el(
      'p',
      say(
        'Your children get credit from us. This is how you start:',
        'Uw kinderen krijgen tegoed van ons. Zo begint u:',
      ),
    ),
    el(
      'ol',
      [
        say(
          `On your phone, go to ${location.host}${location.pathname}`,
          `Ga op uw telefoon naar ${location.host}${location.pathname}`,
        ),
        say('Choose “Use my credit”.', 'Kies “Mijn tegoed gebruiken”.'),
        say('Enter this code:', 'Vul deze code in:'),
      ].map((one) => el('li', one)),
    ),
    showCode(code),
    el(
      'p',
      say('The code works once. Give it to no other person.', 'De code werkt één keer. Geef hem niet aan een ander.'),
    ),
    el(
      'p',
      say(
        `No phone, or a question? Call or visit us: ${town.help}. You can also get a card or coupons.`,
        `Geen telefoon, of een vraag? Bel of kom langs: ${town.help}. U kunt ook een pas of bonnen krijgen.`,
      ),
    ),
  );

export async function letters({ after = '' }) {
  const all = await ask('letters', { after });
  return [
    el(
      'p.screen',
      say(
        `For families that have not used their code yet: ${all.length}.`,
        `Voor gezinnen die hun code nog niet hebben gebruikt: ${all.length}.`,
      ),
    ),
    printBar(
      all.length === 100 &&
        go(`office/letters?after=${all.at(-1).household.number}`, say('The next 100', 'De volgende 100')),
    ),
    all.map(letter),
  ];
}

const printedKey = async (code, { owner }, limit) => ({
  owner,
  limit,
  key: (await codeKey(code, owner.scheme.name)).publicKey,
});
const ticket = async (code, title, text) =>
  el('section.ticket', el('h2', title), await qr(code), showCode(code), el('small', text));
const once = () =>
  el(
    'div.screen',
    note('warn', say('Print this now. The codes are not kept.', 'Druk dit nu af. De codes worden niet bewaard.')),
  );

const cardForm = (child, rights) =>
  form(
    [
      el(
        'p.soft',
        say(
          'How much can the card pay in all? An earlier card stops working.',
          'Hoeveel mag de pas in totaal betalen? Een eerdere pas werkt niet meer.',
        ),
      ),
      rights.map((right, i) =>
        amountInput(
          of(right),
          `limit${i}`,
          counted(of(right)) ? right.left : Math.min(right.left, 15_000),
          of(right).offer.title,
        ),
      ),
    ],
    [
      say('Make the card', 'Maak de pas'),
      async (values) => {
        const code = newCode('P');
        const keys = await Promise.all(
          rights.map((right, i) => printedKey(code, right, toUnits(of(right), values[`limit${i}`]))),
        );
        const pin = await ask('issueCard', { keys });
        toPrint(
          once(),
          el(
            'div.tiles',
            await ticket(
              code,
              `${town.name} · ${child.name.split(' ')[0]}`,
              joined(rights.map((one) => of(one).offer.title)),
            ),
            el(
              'section.ticket',
              el('h2', say('Your PIN', 'Uw pincode')),
              showCode(pin),
              say('Do not keep this with the card.', 'Bewaar dit niet bij de pas.'),
            ),
          ),
        );
      },
    ],
  );

const couponForm = (right) =>
  form(
    [
      input(say('Number of coupons', 'Aantal bonnen'), 'count', { type: 'number', min: 1, max: 20, value: 3 }),
      !counted(of(right)) && amountInput(of(right), 'amount', 2_500),
    ],
    [
      say('Make coupons', 'Maak bonnen'),
      async ({ count, amount = '1' }) => {
        const [codes, limit] = [
          Array.from({ length: count }, () => newCode('B')),
          need(toUnits(of(right), amount), 'TooSmall'),
        ];
        need(limit * count <= right.left, 'NotEnoughLeft');
        await ask('issueCoupons', { keys: await Promise.all(codes.map((code) => printedKey(code, right, limit))) });
        toPrint(
          once(),
          el(
            'div.tiles',
            await Promise.all(
              codes.map((code) =>
                ticket(
                  code,
                  `${of(right).offer.title}: ${units(of(right), limit)}`,
                  say(`Use once, until ${lastDay(of(right))}`, `Eén keer geldig, tot en met ${lastDay(of(right))}`),
                ),
              ),
            ),
          ),
        );
      },
    ],
  );

function rightLine(right) {
  const blocked = (active) => !active && [' ', tag('bad', say('Blocked', 'Geblokkeerd'))];
  return fold(
    [
      `${of(right).offer.title}: `,
      el('b', units(of(right), right.left)),
      of(right).ended ? say(' lapsed', ' vervallen') : say(' left', ' over'),
      blocked(right.active),
    ],
    lines([
      ...right.grants
        .toReversed()
        .map((one) =>
          between(
            [CORRECTIONS[one.reason] ?? say('Granted', 'Toegekend'), blocked(one.active)],
            el('b', units(of(right), one.granted)),
          ),
        ),
      ...right.spent
        .toReversed()
        .map((one) => [
          between([one.shop, el('small', moment(one.at))], `− ${units(of(right), one.amount - one.refunded)}`),
          one.refunded < one.amount &&
            fold(
              say('Not right?', 'Klopt niet?'),
              buttons([
                say('Reverse this payment', 'Draai deze betaling terug'),
                () => change('reverse', { payment: { card: one.card, number: one.number } }),
              ]),
            ),
        ]),
    ]),
    !of(right).ended && [
      el('h3', say('Correct what was granted', 'Toekenning corrigeren')),
      form(
        [
          amountInput(of(right), 'granted', right.grants[0].granted),
          choice(say('Reason', 'Reden'), 'reason', CORRECTIONS),
          tick(say('Blocked', 'Geblokkeerd'), 'blocked', { checked: !right.active }),
        ],
        [
          say('Correct', 'Corrigeer'),
          (values) =>
            change('correct', {
              owner: right.owner,
              granted: toUnits(of(right), values.granted),
              active: !values.blocked,
              reason: values.reason,
            }),
        ],
      ),
    ],
  );
}

function childCard(child) {
  const printable = child.rights.filter((one) => atTill(of(one)) && !of(one).ended);
  return card(
    [child.name, el('small', day(child.born))],
    child.rights.map(rightLine),
    printable.length > 0 && [
      el('h3', say('Without a phone', 'Zonder telefoon')),
      fold(say('Card with PIN', 'Pas met pincode'), cardForm(child, printable)),
      printable.map((one) =>
        fold(say(`Coupons for ${of(one).offer.title}`, `Bonnen voor ${of(one).offer.title}`), couponForm(one)),
      ),
      printable.some((one) => one.papers) &&
        buttons([
          say('Block card and coupons', 'Blokkeer pas en bonnen'),
          () => change('blockPaper', { owner: printable[0].owner }),
        ]),
    ],
  );
}

const isRunning = (right) => right.active && !of(right).ended;
const eraseForm = (id, running) =>
  el(
    'div.danger',
    running
      ? form(
          [
            el('p', REASONS.StillRunning),
            tick(
              say('This family may no longer pay with its credit.', 'Dit gezin mag niet meer met het tegoed betalen.'),
              'sure',
              { required: true },
            ),
          ],
          [
            say('Block all credit', 'Blokkeer al het tegoed'),
            async () => {
              const { children } = await ask('family', { id }); // a colleague may have corrected an amount since
              for (const { owner, grants } of children.flatMap((one) => one.rights).filter(isRunning))
                await ask('correct', { owner, granted: grants[0].granted, active: false, reason: 'REVIEW' });
              await town.redraw(
                say(
                  'All credit is blocked. You can now erase this family.',
                  'Al het tegoed is geblokkeerd. U kunt dit gezin nu wissen.',
                ),
              );
            },
          ],
        )
      : form(
          tick(
            say(
              'We no longer have to keep these data. This cannot be undone.',
              'Wij hoeven deze gegevens niet meer te bewaren. Dit kan niet terug.',
            ),
            'sure',
            { required: true },
          ),
          [
            say('Erase for good', 'Wis voorgoed'),
            () =>
              ask('eraseFamily', { id }).then(() =>
                town.redraw(
                  say('The order to erase is given.', 'De opdracht om te wissen is gegeven.'),
                  'office/erased',
                ),
              ),
          ],
        ),
  );

export async function family({ id }) {
  const [{ household, iban, children }, { claims }] = await Promise.all([
    ask('family', { id }),
    ask('requestsOf', { id }),
  ]);
  return el(
    'div.halves',
    el(
      'div',
      card(
        household.name,
        facts(
          [say('Client number', 'Klantnummer'), household.number],
          [say('Address', 'Adres'), household.address],
          ['IBAN', iban || '–'],
          [say('Phone', 'Telefoon'), phoneTag(household)],
        ),
        el('p'),
        fold(
          say('Phone or letter lost', 'Telefoon of brief kwijt'),
          form(
            tick(say('I have checked who asks for this', 'Ik heb gecontroleerd wie dit vraagt'), 'sure', {
              required: true,
            }),
            [
              say('Block and make a new letter', 'Blokkeer en maak een nieuwe brief'),
              async () => toPrint(letter(await ask('newLetter', { id }))),
            ],
          ),
        ),
        fold(say('Change the bank account', 'Rekeningnummer wijzigen'), accountForm(id, iban)),
        fold(
          say('Erase this family', 'Dit gezin wissen'),
          eraseForm(
            id,
            children.some((one) => one.rights.some(isRunning)),
          ),
        ),
      ),
      claims.length > 0 && card(say('Requests', 'Aanvragen'), lines(claims.map(claimLine))),
    ),
    el('div', children.map(childCard)),
  );
}

function holderWord({ holder, word, loss }) {
  const name = HOLDERS[holder.organisation] ?? holder.organisation;
  if (loss) return tag('warn', `${name}: ${say('erased, but lost a store', 'gewist, maar opslag kwijt')}`);
  return tag(word ? 'good' : 'warn', `${name}: ${word ? say('erased', 'gewist') : say('not yet', 'nog niet')}`);
}

export const erased = () =>
  live(async () =>
    card(
      null,
      lines(
        (await ask('erasures')).map(({ order, words }) => [
          el('b', `${say('Order', 'Opdracht')} ${order.number}`),
          el('small', moment(order.at)),
          row(words.map(holderWord)),
          buttons([
            say('Download the receipt', 'Download het bewijs'),
            async () =>
              download(`erasure-${order.number}.proof`, fromBase64(await ask('receipt', { order: order.number }))),
          ]),
        ]),
      ),
      el(
        'small',
        say('Anyone can check a receipt, without us: ', 'Iedereen kan een bewijs controleren, zonder ons: '),
        el('code', 'sh examples/verify.sh erasure-1.proof --genesis genesis.json'),
      ),
    ),
  );
