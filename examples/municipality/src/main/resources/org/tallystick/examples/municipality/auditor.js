// From a scheme's totals down to each signed consent. The server gives lists; this browser checks them against proofs.
import { verifyStatement } from '../tallystick.js';
import { card, download, el, facts, link, note, output, session, short, table } from '../parts.js';
import {
  ask,
  between,
  button,
  buttons,
  euro,
  go,
  isoDay,
  moment,
  month,
  need,
  row,
  schemeOf,
  sum,
  tag,
  town,
  units,
} from './kit.js';
import { say } from './texts.js';

export { signIn as start } from './kit.js';
export const name = say('Audit', 'Controle');

const POSTINGS = {
  GRANTED: say('Granted', 'Toegekend'),
  PAID: say('Paid', 'Betaald'),
  REFUNDED: say('Refunded', 'Teruggegeven'),
};
const PAGE = 25;
const journals = new Map();
const total = (lines) => sum(lines, (one) => one.units);
const proven = (holds) => need(holds, 'BAD_PROOF');
const to = (view, parameters) => `auditor/${view}?${new URLSearchParams(parameters)}`;

/** A scheme's proven totals, and the lines that add up to them. */
async function books(scheme) {
  const proof = await session.client.proveRow('entitlement', 'plans', { name: scheme });
  let all = journals.get(scheme) ?? [];
  for (let more; (more = await ask('journal', { scheme: { name: scheme }, skip: all.length })).length;)
    all = all.concat(more);
  journals.set(scheme, all);
  const lines = all.filter((one) => one.height <= Number(proof.height));
  const of = (posting) => lines.filter((one) => one.posting === posting);
  const { budget, terms } = need(proof.value, 'NotFound');
  proven(new Set(lines.map((one) => one.transaction)).size === lines.length);
  proven(Object.keys(POSTINGS).every((posting) => total(of(posting)) === Number(budget[posting.toLowerCase()])));
  return { scheme, title: schemeOf({ name: scheme }).offer.title, proof, lines, of, cents: Number(terms.cents) };
}

/** Checks one line against the proof of its transaction, and a payment against the holder's signature. */
async function check({ scheme, of }, line) {
  const proof = await session.client.proveTransaction(line.transaction);
  const event = proof.events.find(
    (one) => one.contract === 'entitlement' && one.name === (line.posting === 'GRANTED' ? 'Granted' : 'Booked'),
  )?.value;
  proven(proof.status === 'SUCCEEDED' && event && proof.time === line.at);
  if (line.posting === 'GRANTED') {
    const history = of('GRANTED').filter((one) => one.person === line.person);
    proven(
      event.owner.scheme.name === scheme &&
        event.owner.person === line.person &&
        Number(event.granted) === total(history.slice(0, history.indexOf(line) + 1)),
    );
    return say(
      `Granted by the office in block ${proof.height}.`,
      `Toegekend door het kantoor in blok ${proof.height}.`,
    );
  }
  const [{ purchase, person, booking }, refund] = [event.payment, proof.call.name === 'Refund'];
  proven(
    purchase.scheme.name === scheme && purchase.shop === line.shop && person === line.person && booking === 'PAID',
  );
  proven(
    refund === (line.posting === 'REFUNDED') && Number((refund ? proof.call.value : purchase).amount) === line.units,
  );
  const first = line.consent === line.transaction ? proof : await session.client.proveTransaction(line.consent);
  const { pass, consent } = first.call.value;
  const signed = proven(first.status === 'SUCCEEDED' && (pass ?? consent));
  const upTo = Number(pass?.statement.upTo ?? consent.statement.purchase.amount);
  proven(signed.signer === event.id.card && signed.statement.number === event.id.number && upTo >= line.units);
  proven(
    await verifyStatement(town.chainId, await session.client.schema('entitlement'), pass ? 'Pass' : 'Consent', signed),
  );
  const most = units(schemeOf({ name: scheme }), upTo);
  return say(
    `The holder’s key signed for at most ${most}. Final in block ${proof.height}.`,
    `De sleutel van de houder tekende voor hooguit ${most}. Definitief in blok ${proof.height}.`,
  );
}

/** CSV for a spreadsheet in the reader's language. Only the title is free text, and it cannot start a formula. */
function exportCsv({ scheme, title, lines, cents }) {
  const heads = say(
    'Scheme Date Kind Euros Pseudonym Payee Block Transaction',
    'Regeling Datum Soort Euro Pseudoniem Ontvanger Blok Transactie',
  ).split(' ');
  const rows = lines.map((one) => [
    title.replace(/^\P{L}/u, "'$&"),
    isoDay(one.at),
    POSTINGS[one.posting],
    ((one.units * cents) / 100).toFixed(2).replace('.', say('.', ',')),
    one.person,
    one.shop ?? '',
    one.height,
    one.transaction,
  ]);
  download(
    `${scheme.replaceAll('/', '-')}.csv`,
    `\uFEFF${[heads, ...rows].map((cells) => cells.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join(say(',', ';'))).join('\r\n')}\r\n`,
  );
}

const totals = async () => [
  el(
    'p',
    say(
      'This browser has checked each total against the signatures of the organisations. Choose one to see what it is made of.',
      'Deze browser heeft elk totaal gecontroleerd met de handtekeningen van de organisaties. Kies er een om te zien waaruit het bestaat.',
    ),
  ),
  el(
    'div.tiles',
    (await Promise.all(town.schemes.map((one) => books(one.scheme.name)))).map((book) => {
      const { scheme, proof, of, cents } = book;
      return el(
        'section.sums',
        between(el('h2', book.title), tag('good', say('Proven', 'Bewezen'))),
        facts(
          ...Object.entries(POSTINGS).map(([posting, text]) => [
            text,
            link(to('parts', { scheme, posting }), euro(total(of(posting)) * cents)),
          ]),
          [
            schemeOf({ name: scheme }).ended
              ? say('Lapsed', 'Vervallen')
              : say('Left or requested', 'Over of aangevraagd'),
            el('b', euro((total(of('GRANTED')) - total(of('PAID')) + total(of('REFUNDED'))) * cents)),
          ],
        ),
        el(
          'small',
          say(
            `As of ${moment(proof.time)}. Signed by ${proof.signers.length} of ${proof.validators} organisations.`,
            `Stand van ${moment(proof.time)}. Getekend door ${proof.signers.length} van de ${proof.validators} organisaties.`,
          ),
        ),
        buttons([say('Export the year (CSV)', 'Exporteer het jaar (CSV)'), () => exportCsv(book)]),
      );
    }),
  ),
  el(
    'small',
    say(
      'Compare the ledger’s id with that of the other organisations: ',
      'Vergelijk het id van het grootboek met dat van de andere organisaties: ',
    ),
    el('code', town.chainId),
  ),
];

const GROUPS = { month: (line) => isoDay(line.at).slice(0, 7), shop: (line) => line.shop };

async function parts({ scheme, posting }) {
  const book = await books(scheme);
  const group = (by, title, label) =>
    card(
      title,
      table(
        title,
        [title, say('Lines', 'Regels'), say('Amount', 'Bedrag')],
        Array.from(Map.groupBy(book.of(posting), GROUPS[by]), ([value, lines]) => [
          label(value),
          lines.length,
          link(to('lines', { scheme, posting, by, value }), euro(total(lines) * book.cents)),
        ]),
      ),
    );
  return [
    el('p.lead', `${book.title} · ${POSTINGS[posting]}: ${euro(total(book.of(posting)) * book.cents)}`),
    el(
      'div.halves',
      group('month', say('Month', 'Maand'), month),
      posting !== 'GRANTED' && group('shop', say('Payee', 'Ontvanger'), short),
    ),
  ];
}

async function details(parameters, signal) {
  const [{ scheme, posting, by, value }, from] = [parameters, Number(parameters.from ?? 0)];
  const book = await books(scheme);
  const lines = book.of(posting).filter((line) => GROUPS[by](line) === value);
  const title = `${book.title} · ${POSTINGS[posting]}: ${euro(total(lines) * book.cents)}`;
  const [verdict, bar] = [
    output(),
    el('progress', { max: lines.length, hidden: true, 'aria-label': say('Progress', 'Voortgang') }),
  ];
  const checkAll = async () => {
    for (Object.assign(bar, { hidden: false, value: 0 }); bar.value < lines.length && !signal.aborted; bar.value++)
      await check(book, lines[bar.value]);
    return note('good', say(`All lines are proven: ${lines.length}.`, `Alle regels zijn bewezen: ${lines.length}.`));
  };
  return card(
    title,
    row(button(say('Check all lines', 'Controleer alle regels'), verdict, checkAll, true)),
    bar,
    verdict,
    table(
      title,
      [say('When', 'Wanneer'), say('Pseudonym', 'Pseudoniem'), say('Amount', 'Bedrag'), say('Proof', 'Bewijs')],
      lines
        .slice(from, from + PAGE)
        .map((line) => [
          moment(line.at),
          short(line.person),
          euro(line.units * book.cents),
          buttons([say('Show the proof', 'Toon het bewijs'), async () => note('good', await check(book, line))]),
        ]),
    ),
    lines.length > from + PAGE &&
      row(go(to('lines', { ...parameters, from: from + PAGE }), say('Next lines', 'Volgende regels'))),
  );
}

export const views = {
  '': { tab: say('Totals', 'Totalen'), title: say('Totals', 'Totalen'), draw: totals },
  parts: { title: say('What the total is made of', 'Waaruit het totaal bestaat'), draw: parts },
  lines: { title: say('Line by line', 'Regel voor regel'), draw: details },
};
