import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import test from 'node:test';
import { numberOf, objectIdOf, partsOf, readDer, timeOf } from '#gateway/js/client/der.js';
import { checkTimeStamp } from '#gateway/js/client/time-stamps.js';
import { pemOf, readPem } from '#gateway/js/client/x509.js';
import { bytesOf, readCases } from './anchor-cases.mjs';

const PUBLISHED = `${process.env.TALLYSTICK_VECTORS}/rfc3161`;
const NEEDS_VECTORS = { skip: !existsSync(PUBLISHED) && 'TALLYSTICK_VECTORS names no folder with vectors' };
const CASES = readCases('stamp-cases.txt');
const ROOTS = readPem(bytesOf(CASES, 'authorities').toString());

/**
 * @param {Uint8Array} token
 * @param {ReturnType<typeof readPem>} trusted
 * @param {string | Buffer} [data]
 * @returns {Promise<Record<string, unknown>>}
 */
function check(token, trusted, data = 'hello') {
  return checkTimeStamp(token, async (hashName) => createHash(hashName).update(data).digest(), trusted);
}

/** @param {string} file a TimeStampResp */
function publishedToken(file) {
  return partsOf(readDer(readFileSync(`${PUBLISHED}/${file}.tsr`)))[1].encoded;
}

/** @param {string} folder */
function publishedChain(folder) {
  return readPem(readFileSync(`${PUBLISHED}/${folder}/ts_chain.pem`, 'utf8'));
}

for (const [name, { fields, bytes }] of [...CASES].slice(1)) {
  test(`a stamp of openssl: ${name}`, async () => {
    const finding = await check(bytes, ROOTS);
    assert.equal(finding.status, fields[0], String(finding.reason));
  });
}

test('the published stamps hold under their root, and for their data alone', NEEDS_VECTORS, async () => {
  const root = publishedChain('sigstage').slice(-1);
  for (const hash of ['sha256', 'sha384', 'sha512']) {
    const token = publishedToken(`sigstage/response-${hash}`);
    assert.equal((await check(token, root)).status, 'CONFIRMED');
    assert.equal((await check(token, root, 'hallo')).status, 'REFUTED');
    assert.equal((await check(token, ROOTS)).status, 'UNCHECKED');
  }
  assert.deepEqual(await check(publishedToken('sigstage/response-sha256'), root), {
    status: 'CONFIRMED',
    witness: 'sigstore-tsa',
    time: Date.parse('2025-05-09T11:58:55Z') + 1_000, // its accuracy
    validUntil: Date.parse('2035-03-26T08:14:06Z'),
  });
  assert.equal((await check(publishedToken('sigstage/response-invalid-signature'), root)).status, 'REFUTED');
});

test('a published stamp without its certificate needs the chain', NEEDS_VECTORS, async () => {
  const token = publishedToken('sigstage/response-no-embedded-cert');
  const chain = publishedChain('sigstage');
  assert.equal((await check(token, chain.slice(-1))).status, 'UNCHECKED');
  assert.equal((await check(token, chain)).status, 'CONFIRMED');
  assert.equal((await check(token, chain.slice(0, 1))).status, 'CONFIRMED');
});

test('a published stamp whose certificates have ended is valid as of its own time', NEEDS_VECTORS, async () => {
  const payload = readFileSync(`${PUBLISHED}/sigstore.mock/payload`);
  const finding = await check(
    publishedToken('sigstore.mock/response-expired'),
    publishedChain('sigstore.mock'),
    payload,
  );
  assert.deepEqual([finding.status, finding.validUntil], ['CONFIRMED', Date.parse('2024-01-01T00:00:00Z')]);
});

test('a changed or shortened stamp never throws, and never confirms another time or witness', async () => {
  const token = bytesOf(CASES, 'ECDSA with P-256');
  const original = await check(token, ROOTS);
  for (let at = 0; at < token.length; at += 3) {
    const changed = Buffer.from(token);
    changed[at] ^= 1 << (at % 8);
    const finding = await check(changed, ROOTS);
    assert.deepEqual(finding.status === 'CONFIRMED' ? finding : original, original, `byte ${at}`);
    assert.equal((await check(token.subarray(0, at), ROOTS)).status, 'REFUTED');
  }
});

test('values in DER are read strictly', () => {
  const read = (/** @type {string} */ hex) => readDer(Buffer.from(hex, 'hex'));
  const time = (/** @type {number} */ tag, /** @type {string} */ text) =>
    timeOf(readDer(Buffer.concat([Buffer.of(tag, text.length), Buffer.from(text)])));
  assert.equal(objectIdOf(read('0603883701')), '2.999.1');
  assert.equal(time(0x17, '491231235959Z'), Date.parse('2049-12-31T23:59:59Z'));
  assert.equal(time(0x17, '500101000000Z'), Date.parse('1950-01-01T00:00:00Z'));
  assert.equal(time(0x18, '20300101000000.25Z'), Date.parse('2030-01-01T00:00:00.250Z'));
  assert.throws(() => time(0x18, '20300101000000+0100'), { reason: 'MALFORMED' });
  for (const hex of ['30800000', '3001', '0500ff', '0201ff', '3084ffffffff']) {
    assert.throws(() => numberOf(read(hex)), { reason: 'MALFORMED' }, hex);
  }
});

test('a text without a whole certificate is no trust', () => {
  const pem = pemOf(ROOTS[0]);
  assert.equal(readPem(`subject=root\r\n${pem}`)[0].name, 'root');
  for (const text of ['', pem.replaceAll('CERTIFICATE', 'PRIVATE KEY'), pem.replace('MII', 'MI')]) {
    assert.throws(() => readPem(text), { reason: 'MALFORMED' });
  }
});
