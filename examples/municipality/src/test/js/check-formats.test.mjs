import { NEEDS_VECTORS, published } from './check-fixtures.mjs';
import assert from 'node:assert/strict';
import test from 'node:test';
import { inflateSync } from 'node:zlib';
import { fromHex, toHex } from '#gateway/tallystick.js';
import {
  fromBase45,
  toBase45,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/base45.js';
import { isRevoked } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/catalogue.js';
import {
  coordinatesOf,
  isSignedWith,
  pointOf,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/es256.js';
import {
  decodeJson,
  fromBase64Url,
  isJwtSignedWith,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/jwt.js';
import {
  disclosedClaims,
  isBound,
  readSdJwt,
} from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/sd-jwt.js';
import { holderIn } from '../../main/resources/org/tallystick/examples/municipality/pages/check/format/wallet-form.js';

/** @param {string} json */
const decoded = (json) => decodeJson(Buffer.from(json).toString('base64url'));

test('Base45 has the examples of RFC 9285, and one text for the same bytes', () => {
  for (const [plain, text] of Object.entries({ AB: 'BB8', 'Hello!!': '%69 VD92EX0', 'ietf!': 'QED8WEX0', '': '' })) {
    assert.equal(toBase45(Buffer.from(plain)), text);
    assert.equal(Buffer.from(fromBase45(text)).toString(), plain);
  }
  for (const text of ['GGW', 'V5', 'B', 'BB8B', 'bb8', 'BB\n', 'B😀']) {
    assert.throws(() => fromBase45(text), { reason: 'MALFORMED' }, text);
  }
});

test('Base64url has one text for the same bytes', () => {
  assert.equal(toHex(fromBase64Url('-_8')), 'fbff');
  for (const text of ['-_9', '-_8=', '+/8', 'A', '-_ 8', 8]) {
    assert.throws(() => fromBase64Url(text), { reason: 'MALFORMED' }, String(text));
  }
});

test('JSON that parsers read differently is rejected', () => {
  const tricky = '{"a": {"a": [{"b": -1}, {"b": "\\":{1.5"}]}, "b" : "a"}';
  assert.deepEqual(decoded(tricky), JSON.parse(tricky));
  assert.ok(decoded('['.repeat(16) + ']'.repeat(16)));
  const twice = ['{"a":1,"a":1}', '{"a":{},"\\u0061" :1}'];
  const numbers = ['1.0', '1e3', '-0', '9223372036854775808'];
  for (const json of [...twice, ...numbers, '"\\ud800"', '\ufeff1', '['.repeat(17) + ']'.repeat(17)]) {
    assert.throws(() => decoded(json), json);
  }
});

test('a point that is not on the curve, or is written in a second way, has no coordinates', () => {
  const prime = 'ffffffff00000001000000000000000000000000ffffffffffffffffffffffff';
  assert.ok(coordinatesOf(`02${'00'.repeat(32)}`));
  for (const point of [`02${prime}`, `02${'00'.repeat(31)}01`, `04${'00'.repeat(32)}`, '02']) {
    assert.equal(coordinatesOf(point), undefined, point);
  }
  assert.equal(pointOf(new Uint8Array(64)), undefined);
});

test('Base45 agrees with the published pairs', NEEDS_VECTORS, () => {
  for (const { hex, base45 } of JSON.parse(published('base45/pairs.json'))) {
    assert.equal(toBase45(fromHex(hex)), base45);
    assert.equal(toHex(fromBase45(base45)), hex.toLowerCase());
  }
});

test('ES256 gives each case of Wycheproof its verdict', NEEDS_VECTORS, async () => {
  const { testGroups } = JSON.parse(published('es256/ecdsa_secp256r1_sha256_p1363_test.json'));
  for (const { publicKey, tests } of testGroups) {
    const point = pointOf(fromHex(publicKey.uncompressed).subarray(1)) ?? '';
    for (const { tcId, msg, sig, result } of tests) {
      assert.equal(await isSignedWith(point, fromHex(sig), msg), result === 'valid', `case ${tcId}`);
    }
  }
});

test('the published SD-JWTs are verified, with nested claims and key binding', NEEDS_VECTORS, async () => {
  const issuer = holderIn({ jwk: JSON.parse(published('sd-jwt/issuer-public.jwk')) }) ?? '';
  const examples = ['sd_jwt_vc', 'simple_structured', 'with_kb'].map((name) =>
    readSdJwt(published(`sd-jwt/${name}.jwt`)),
  );
  for (const { jwt } of examples) {
    assert.equal(await isJwtSignedWith(jwt, issuer), true);
  }
  const [credential, structured, presented] = await Promise.all(examples.map(disclosedClaims));
  assert.deepEqual(credential.place_of_birth, { country: 'DE', locality: 'Berlin' });
  assert.deepEqual(structured.address, { region: '港区', country: 'JP' });
  assert.deepEqual(presented.nationalities, ['US']);

  const bound = examples[2];
  const holder = holderIn(presented.cnf) ?? '';
  const challenge = { audience: 'https://verifier.example.org', nonce: '1234567890' };
  const now = bound.keyBinding?.payload.iat;
  assert.equal(await isBound(bound, holder, challenge, now), true);
  assert.equal(await isBound({ ...bound, disclosures: bound.disclosures.slice(1) }, holder, challenge, now), false);
});

test('the bits of the published status list are read lowest first', NEEDS_VECTORS, () => {
  const { status_list: list, entries, statuses } = JSON.parse(published('status-list/1-bit.json'));
  const bits = inflateSync(fromBase64Url(list.lst));
  const revoked = [...Array(entries).keys()].filter((index) => isRevoked(bits, index));
  assert.deepEqual(revoked, Object.keys(statuses).map(Number));
  assert.throws(() => isRevoked(bits, entries), { reason: 'BAD_PROOF' });
});
