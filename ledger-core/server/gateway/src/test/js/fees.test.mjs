// What the client offers for a quote, and what a sponsor signs.
import assert from 'node:assert/strict';
import test from 'node:test';
import { agreeOnFee, offerFor } from '#gateway/js/client/fees.js';
import { signAsSponsor, signTransaction } from '#gateway/tallystick.js';
import { KEY_A, KEY_B, hashOfBytes } from './vectors.mjs';

const ECONOMY = { symbol: 'TLY', minPrice: '2' };
const QUOTE = { basePrice: '3', resourceLimit: '1500', sizeUnits: '500', signatureUnits: '100' };
const SIZE = { signatures: 1, maxResourceLimit: '1000000' };

test('an offer lasts while the base price doubles, within the limit', () => {
  assert.equal(offerFor(QUOTE, ECONOMY, { tip: 1 }, SIZE).fee.max, 2_000n * 7n);
  assert.equal(offerFor(QUOTE, ECONOMY, { limit: 7_000 }, SIZE).fee.max, 7_000n);
  assert.throws(() => offerFor(QUOTE, ECONOMY, { limit: 5_999 }, SIZE), { reason: 'FEE_TOO_LOW' });
});

test('an account or a key in place of a sponsor is told what a sponsor is', () => {
  for (const mistake of [KEY_B.account, KEY_B, { account: KEY_B.account }]) {
    const sponsor = /** @type {never} */ (mistake);
    assert.throws(() => offerFor(QUOTE, ECONOMY, { sponsor }, SIZE), { reason: 'MALFORMED', message: /account, sign/ });
  }
  const sponsor = { account: KEY_B.account, sign: async () => [] };
  assert.equal(offerFor(QUOTE, ECONOMY, { sponsor }, SIZE).fee.sponsor, KEY_B.account);
});

test('a lying quote gets no more than the limit that follows from the genesis', () => {
  assert.equal(offerFor({ ...QUOTE, basePrice: '10000' }, ECONOMY, {}, SIZE).fee.max, 20_000_000n);
  assert.throws(() => offerFor({ ...QUOTE, basePrice: '10001' }, ECONOMY, {}, SIZE), { reason: 'FEE_TOO_LOW' });
});

test('no mix of absurd numbers in a quote gives an offer above the limit, or another tip or payer', () => {
  const absurd = ['-9223372036854775807', '-1', '0', '1', '9223372036854775807'];
  for (const basePrice of absurd) {
    for (const resourceLimit of absurd) {
      for (const sizeUnits of absurd) {
        const quote = { ...QUOTE, basePrice, resourceLimit, sizeUnits, tip: 9, sponsor: KEY_B.account };
        let fee;
        try {
          ({ fee } = offerFor(quote, ECONOMY, { limit: 7_000 }, SIZE));
        } catch (error) {
          assert.match(String(error), /above this client's limit/);
          continue;
        }
        assert.ok(fee.max <= 7_000n);
        assert.deepEqual([fee.tip, fee.sponsor], [0, undefined]);
      }
    }
  }
});

test('a sponsor decides by the bytes that it signs', async () => {
  const place = { chainId: hashOfBytes('01'), sender: KEY_A.account, lane: 0, sequence: 0, validUntil: 1 };
  const fee = { max: 9_000, tip: 2, sponsor: KEY_B.account };
  const asked = await signTransaction({ ...place, contract: 'token', call: Uint8Array.of(1), resourceLimit: 1, fee }, [
    KEY_B,
  ]);
  const upTo = (/** @type {bigint} */ limit) => signAsSponsor(asked, [KEY_B], (body) => (body.fee?.max ?? 0n) <= limit);

  await assert.rejects(upTo(8_999n), { reason: 'FEE_DECLINED' });
  assert.notDeepEqual(await upTo(9_000n), asked.signatures, 'it is no signature of a sender');
});

test('only true agrees to a fee, not what a dismissed dialog gives', async () => {
  const connection = /** @type {never} */ ({ json: async () => ({ quote: QUOTE }) });
  const draft = { sender: KEY_A.account, contract: 'token', call: Uint8Array.of(1), resourceLimit: '9', signatures: 1 };
  const response = (/** @type {any} */ result) =>
    agreeOnFee(connection, ECONOMY, { confirm: async () => result }, draft);
  for (const result of [undefined, null, 'cancel', { isConfirmed: false }]) {
    await assert.rejects(response(result), { reason: 'FEE_DECLINED' });
  }
  assert.ok((await response(true)).fee);
});
