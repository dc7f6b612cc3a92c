import { CASES, KNOWLEDGE, recordedCase } from './check-fixtures.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { newCode } from '#kit/codes.js';
import { DAY, HOUR, MINUTE } from '#kit/time.js';
import {
  challengeOf,
  newChallenge,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/challenge.js';
import { verdictNote } from '../../main/resources/org/tallystick/examples/municipality/pages/check/verdict-note.js';
import { checkCertificate } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/verdict.js';
import {
  ageInWords,
  factsInWords,
  toneOf,
  valueInWords,
  verdictInWords,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/sentence.js';

/** @param {import('./check-fixtures.mjs').RecordedCase} recorded */
function verdictOf({ text, now, challenge }) {
  return checkCertificate(KNOWLEDGE, text, Date.parse(now), challenge);
}

/** @param {string} name */
async function sentenceOf(name) {
  return verdictInWords(await verdictOf(recordedCase(name)), Date.parse('2030-03-05T13:30:00Z'));
}

test('each verdict is one whole sentence, and only a valid one begins with "Valid"', async () => {
  const kinds = new Map(CASES.map((recorded) => [[recorded.status, recorded.subject].join(), recorded]));
  for (const { name, status } of kinds.values()) {
    const sentence = await sentenceOf(name);
    assert.match(sentence, status === 'VALID' ? /^Valid: as of 5 Mar 2030/ : /^Not [a-z ]+: /, name);
    assert.match(sentence, /^[^…{]*\.$/, name);
  }
});

test('the sentence says for whom, and how the reader knows', async () => {
  const { name } = recordedCase('PAPER, all fields').values ?? {};
  assert.match(await sentenceOf('PAPER, all fields'), new RegExp(`\\(delft\\), for ${name}, .*an identity card`));
  assert.match(await sentenceOf('PAPER, half of what identifies'), /does not show whose it is/);
  assert.match(await sentenceOf('WALLET, answered'), /for the person whose phone has answered/);
  assert.match(await sentenceOf('WALLET, answered but not asked'), /does not show whose it is/);
});

test('green needs a valid certificate, a subject, and knowledge of at most a day', async () => {
  const tone = async (/** @type {string} */ name, age = 0) => toneOf(await verdictOf(recordedCase(name)), 0, age);
  assert.equal(await tone('PAPER, all fields', DAY), 'good');
  assert.equal(await tone('PAPER, all fields', DAY + 1), 'warn');
  assert.equal(await tone('PAPER, only the answer'), 'warn');
  assert.equal(await tone('PAPER, revoked'), 'bad');
});

test('a genuine answer "too young" is never green', async () => {
  const { statement } = await verdictOf(recordedCase('PAPER, 18 a day after the issue'));
  assert.ok(statement);
  assert.equal(toneOf({ outcome: 'VALID', statement: { ...statement, subject: 'PROVEN' } }, 0, 0), 'warn');
  assert.deepEqual(statement.shown.map(valueInWords), ['no, not on the day of issue']);
});

test('a date that no calendar has is shown as it is', () => {
  const field = { name: 'born', label: { en: '', nl: '' }, type: /** @type {const} */ ('DATE'), identifies: true };
  const shown = ['2001-12-31', '1960-00-00', '2001-02-30'].map((value) => valueInWords({ field, value }));
  assert.deepEqual(shown, ['31 December 2001', '1960-00-00', '2001-02-30']);
});

test('an age is given in its largest unit', () => {
  assert.deepEqual(
    [-HOUR, MINUTE, 2 * HOUR - 1, 400 * DAY].map((age) => ageInWords(0, age)),
    ['less than a minute old', '1 minute old', '1 hour old', '400 days old'],
  );
});

test('a holder can type a challenge, and never signs a secret code of another kind', () => {
  const challenge = newChallenge();
  assert.deepEqual(challengeOf(` ${challenge.nonce.toLowerCase()}`), challenge);
  assert.throws(() => challengeOf(newCode('S')), { reason: 'NoChallenge' });
});

/**
 * The verdict of a valid certificate that shows just these values.
 * @param {Record<string, string>} values
 * @param {'PROVEN' | 'NAMED'} subject
 * @returns {Promise<Required<Awaited<ReturnType<typeof verdictOf>>>>}
 */
async function showing(values, subject) {
  const { statement } = await verdictOf(recordedCase('PAPER, all fields'));
  assert.ok(statement);
  const shown = statement.shown.flatMap(({ field }) =>
    values[field.name] ? { field, value: values[field.name] } : [],
  );
  return { outcome: 'VALID', statement: { ...statement, shown, subject } };
}

test('a minor who answers the challenge and hides the age gets no green, and the reader sees what is hidden', async () => {
  const verdict = await showing({}, 'PROVEN');
  assert.equal(toneOf(verdict, 0, 0), 'warn');
  assert.equal(new Map(factsInWords(verdict.statement)).get('18 or older'), 'not shown');
});

test('a birth date alone is not given as a name', async () => {
  const sentence = verdictInWords(await showing({ birth_date: '2001-02-03' }, 'PROVEN'), 0);
  assert.match(sentence, /for the person whose phone/);
});

test("an issuer's words cannot break or turn the sentence, or pass for another issuer", async () => {
  const verdict = await showing({ name: 'Eva\u202e\nx', birth_date: '2001-02-03' }, 'NAMED');
  const words = { en: 'Delft (delft)\u061c', nl: '' };
  verdict.statement.kind = { ...verdict.statement.kind, issuer: 'gouda\u202e', issuerName: words, title: words };
  const facts = factsInWords(verdict.statement);
  assert.doesNotMatch(verdictInWords(verdict, 0) + facts.join(), /[\u202e\u061c\n]/);
  assert.deepEqual(facts[0], ['Issuer on the ledger', 'gouda\\u202e']);
});

test('a name that is written from right to left does not take the birth date with it', async () => {
  const sentence = verdictInWords(await showing({ name: 'نور', birth_date: '2001-02-03' }, 'NAMED'), 0);
  assert.ok(sentence.includes('\u2068نور\u2069, 3 February 2001'));
});

test('on the screen such a name is set apart, in any script, and nothing is added to it', async (context) => {
  class Node {
    classList = new Set();
    markup = '';

    /** @param {string} name */
    constructor(name) {
      this.name = name;
    }

    /** @param {(Node | string)[]} children */
    replaceChildren(...children) {
      const content = children.map((child) => (child instanceof Node ? child.markup : child));
      this.markup = `<${this.name}>${content.join('')}</${this.name}>`;
    }
  }
  Object.assign(globalThis, { Node, document: { createElement: (/** @type {string} */ name) => new Node(name) } });
  context.after(() => ['document', 'Node'].forEach((name) => Reflect.deleteProperty(globalThis, name)));

  for (const name of ['نور', '\u{1e900}\u{1e923}']) {
    const verdict = await showing({ name, birth_date: '2001-02-03' }, 'NAMED');
    const markup = Reflect.get(verdictNote(verdict, 0, 0), 'markup');
    assert.ok(markup.includes(`for <bdi>${name}</bdi>, 3 February 2001`), markup);
    assert.ok(markup.includes(`<dd><bdi>${name}</bdi></dd>`), markup);
  }
});

test('a clock that is behind the lists gives no green, since it hides their age', async () => {
  assert.equal(toneOf(await verdictOf(recordedCase('PAPER, all fields')), HOUR, 0), 'warn');
});
