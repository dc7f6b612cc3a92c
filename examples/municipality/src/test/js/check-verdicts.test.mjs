import { CASES, KNOWLEDGE, recordedCase } from './check-fixtures.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { fromHex } from '#gateway/tallystick.js';
import {
  fromBase45,
  toBase45,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/base45.js';
import { readCertificate } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/certificate.js';
import {
  coordinatesOf,
  newHolderKey,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/es256.js';
import {
  readJwt,
  signJwt,
  toBase64Url,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/jwt.js';
import { checkCertificate } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/verdict.js';

const FORMS = ['PAPER', 'WALLET'];
const NAMES = KNOWLEDGE.kinds[0].fields.map(({ name }) => name);
const CHALLENGE = { audience: 'landlord', nonce: 'first' };

/** The offset of the certificate holder's public key in the paper format. */
const HOLDER_OFFSET = 19;

test('every case that the Java library has recorded gets the same verdict', async () => {
  assert.ok(CASES.length > 100);
  for (const { name, text, now, challenge, status, subject, values } of CASES) {
    const { outcome, statement } = await checkCertificate(KNOWLEDGE, text, Date.parse(now), challenge);
    const shown = statement && Object.fromEntries(statement.shown.map(({ field, value }) => [field.name, value]));
    assert.deepEqual([name, outcome, statement?.subject, shown], [name, status, subject, values]);
  }
});

test('a holder who hides fields writes the same text as the Java library', async () => {
  for (const form of FORMS) {
    const whole = readCertificate(recordedCase(`${form}, all fields`).text);
    assert.equal(await whole.present(NAMES, ['adult']), recordedCase(`${form}, only the answer`).text);
    assert.equal(await whole.present(NAMES, []), recordedCase(`${form}, no field`).text);
  }
});

test('no byte of the paper form can be changed', async () => {
  const { text, now } = recordedCase('PAPER, only the answer');
  const bytes = fromBase45(text.slice('TSC:'.length));
  for (const [place, byte] of bytes.entries()) {
    const changed = Uint8Array.from(bytes);
    changed[place] = byte ^ (1 << (place % 8));
    const { outcome } = await checkCertificate(KNOWLEDGE, `TSC:${toBase45(changed)}`, Date.parse(now));
    assert.match(outcome, /^(UNREADABLE|UNKNOWN|FORGED)$/, `byte ${place}`);
  }
});

/**
 * A recorded certificate with its holder replaced. This invalidates the issuer's signature, but the holder's can be
 * tested.
 * @param {string} form
 * @param {Awaited<ReturnType<typeof newHolderKey>>} holder
 */
async function heldBy(form, { point, privateKey }) {
  const { text } = recordedCase(`${form}, all fields`);
  if (form === 'PAPER') {
    const bytes = fromBase45(text.slice('TSC:'.length));
    bytes.set(fromHex(point), HOLDER_OFFSET);
    return readCertificate(`TSC:${toBase45(bytes)}`);
  }
  const [issued, ...rest] = text.split('~');
  const coordinates = fromHex(coordinatesOf(point) ?? '');
  const jwk = {
    kty: 'EC',
    crv: 'P-256',
    x: toBase64Url(coordinates.slice(0, 32)),
    y: toBase64Url(coordinates.slice(32)),
  };
  const [, ...others] = (await signJwt('', { ...readJwt(issued).payload, cnf: { jwk } }, privateKey)).split('.');
  return readCertificate([[issued.split('.')[0], ...others].join('.'), ...rest].join('~'));
}

test('an answer holds only for its challenge, and only with the key of the holder', async () => {
  const [holder, thirdParty] = await Promise.all([newHolderKey(), newHolderKey()]);
  for (const form of FORMS) {
    const certificate = await heldBy(form, holder);
    const answerOf = async (/** @type {CryptoKey} */ privateKey) =>
      readCertificate(await certificate.present(NAMES, ['adult'], { challenge: CHALLENGE, privateKey, now: 5_000 }));
    const answer = await answerOf(holder.privateKey);
    assert.equal(await answer.answers(CHALLENGE, 5), true);
    assert.equal(await answer.answers({ ...CHALLENGE, nonce: 'second' }, 5), false);
    assert.equal(await (await answerOf(thirdParty.privateKey)).answers(CHALLENGE, 5), false);
    assert.equal(await readCertificate(await answer.present(NAMES, ['adult'])).answers(CHALLENGE, 5), false);
  }
});
