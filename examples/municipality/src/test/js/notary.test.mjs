import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readGenesis } from '#gateway/tallystick.js';
import { hashFiles } from '../../main/resources/org/tallystick/examples/municipality/pages/notary/hashing.js';
import {
  filesIn,
  prepareProof,
  proofForOne,
  readProof,
  writeProof,
} from '../../main/resources/org/tallystick/examples/municipality/pages/notary/proof-file.js';
import { StreamHash } from '../../main/resources/org/tallystick/examples/municipality/pages/notary/sha256.js';
import {
  compareFiles,
  existedBy,
  verifyNotarized,
} from '../../main/resources/org/tallystick/examples/municipality/pages/notary/verdict.js';

/** Files that `tallystick anchor notarize` wrote on a ledger that then replaced its validator. `RecordedNotaryProofsTest` reads them too. */
const KEPT = new URL('../../../../../ledger-core/extensions/anchor/src/test/resources/notary/', import.meta.url);

/** @param {string} name */
function kept(name) {
  return new Uint8Array(readFileSync(new URL(name, KEPT)));
}

/** @param {Uint8Array | string} content */
function sha256(content) {
  return createHash('sha256').update(content).digest('hex');
}

/**
 * @param {string} name
 * @param {string} content
 */
function notarized(name, content) {
  return { name, size: content.length, digest: sha256(content) };
}

const genesis = await readGenesis(kept('genesis.bin'));
const LEASE = notarized('lease.txt', 'rent: 900');

/**
 * @param {Uint8Array} file
 * @param {import('#gateway/tallystick.js').Trust} [trust]
 */
async function verify(file, trust) {
  return verifyNotarized(await readProof(file), genesis, { acceptOneSigner: true, ...trust });
}

test('the hash of a stream is SHA-256, wherever the stream ends or is cut', () => {
  const bytes = Uint8Array.from({ length: 200 }, (_, index) => 7 * index);
  for (let size = 0; size <= bytes.length; size++) {
    for (const step of [1, 63, 64, 200]) {
      const hash = new StreamHash();
      for (let start = 0; start < size; start += step) {
        hash.add(bytes.subarray(start, Math.min(size, start + step)));
      }
      assert.equal(hash.finish(), sha256(bytes.subarray(0, size)));
    }
  }
});

test('small, empty and large files are hashed alike', async () => {
  const large = 'x'.repeat((8 << 20) + 1);
  const files = [new File(['rent: 900'], 'lease.txt'), new File([], 'empty'), new File([large], 'large')];
  assert.deepEqual(await hashFiles(files), [LEASE, notarized('empty', ''), notarized('large', large)]);
});

test('the proofs of the command line are proven, also by later validators', async () => {
  const first = await verify(kept('lease.txt.notary'));
  const second = await verify(kept('lease-2.txt.notary'));
  const again = await verify(kept('again.notary'));
  assert.deepEqual(second.files, [notarized('lease-2.txt', 'rent: 950')]);
  assert.deepEqual([second.entry.version, second.entry.follows], [2, first.proof.root]);
  assert.deepEqual(again.entry, first.entry);
  assert.deepEqual([first.ledger.signers, again.ledger.signers], [['first'], ['second']]);
  assert.equal((await verify(kept('diary.txt.notary'))).proof.signer, null);
});

test('an anchor counts only for a reader who trusts its authority', async () => {
  const { entry, ledger } = await verify(kept('lease.txt.notary'));
  const authorities = new TextDecoder().decode(kept('roots.pem'));
  const trusting = await verify(kept('lease.txt.notary'), { authorities, now: () => entry.time + 3_600_000 });
  assert.equal(ledger.anchor?.existedBy, undefined);
  assert.ok(trusting.ledger.anchor?.existedBy);
});

test('the time of a verdict is never rounded down, and with a witness never that of a backdated entry', async () => {
  const proven = await verify(kept('lease.txt.notary'));
  const backdated = { ...proven, entry: { ...proven.entry, time: Date.parse('2001-01-01T10:00:59Z') } };
  const anchor = { size: '9', root: '', receipts: [], existedBy: '2030-01-01T10:00:01Z' };
  assert.equal(existedBy(backdated), Date.parse('2001-01-01T10:01:00Z'));
  assert.equal(existedBy({ ...backdated, ledger: { ...proven.ledger, anchor } }), Date.parse('2030-01-01T10:01:00Z'));
});

test('a proof for one file has the bytes that Java gives it', async () => {
  const whole = await readProof(kept('lease.txt.notary'));
  const lease = filesIn(whole.tree).find((file) => file.name === 'lease.txt');
  assert.ok(lease);
  const { ledgerProof } = await readProof(kept('one.notary'));
  assert.deepEqual(writeProof({ ...(await proofForOne(whole, lease)), ledgerProof }), kept('one.notary'));
});

test('each file of many can be cut out under the same root', async () => {
  const files = Array.from({ length: 11 }, (_, index) => notarized(`é ${index}`, `content ${index}`));
  const whole = await prepareProof(files, null);
  for (const file of files) {
    const cut = await readProof(writeProof(await proofForOne(whole, file)));
    assert.deepEqual([cut.root, filesIn(cut.tree)], [whole.root, [file]]);
  }
  assert.notEqual((await prepareProof(files, null)).root, whole.root);
});

test('no change to the signer or the tree, and no proof of another entry, is accepted', async () => {
  const file = kept('one.notary');
  const proof = await readProof(file);
  for (let index = 0; index < file.length - proof.ledgerProof.length; index++) {
    await assert.rejects(verify(file.with(index, file[index] ^ 1)));
  }
  const { ledgerProof } = await readProof(kept('lease-2.txt.notary'));
  await assert.rejects(verifyNotarized({ ...proof, ledgerProof }, genesis, { acceptOneSigner: true }), {
    reason: 'BAD_PROOF',
  });
});

test('files are compared by content', () => {
  const given = [LEASE, { ...LEASE, name: 'copy' }, notarized('lease.txt', 'rent: 990')];
  assert.deepEqual(
    compareFiles([LEASE], given).map(({ provenAs }) => provenAs),
    ['lease.txt', 'lease.txt', null],
  );
});
